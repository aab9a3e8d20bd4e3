# Patroni starts PostgreSQL, promotes a standby when the primary is gone, and rewinds the old primary when it returns.
scope: growr
name: "@NAME@"

# Patroni reads this part only when it creates the database. Later, change it with "patronictl edit-config".
bootstrap:
  dcs:
    # A silent primary is replaced after ttl seconds. Patroni needs loop_wait + 2 * retry_timeout <= ttl.
    ttl: 20
    loop_wait: 2
    retry_timeout: 9
    # A primary that has crashed gets this many seconds to start again, instead of five minutes.
    primary_start_timeout: 20
    # Each commit waits for one standby, and only that standby can be promoted.
    synchronous_mode: true
    # Without any standby, commits wait. Otherwise they would be acknowledged with one copy.
    synchronous_mode_strict: true
    postgresql:
      use_pg_rewind: true
      parameters:
        # Each member needs 100.
        max_connections: 320
        # Commits wait this long for a silent standby. Then the other standby takes its place.
        wal_sender_timeout: 10s
        # A machine that has missed more than this needs "patronictl reinit".
        wal_keep_size: 2GB
        # Otherwise the slot of a broken standby keeps the log until the disk is full.
        max_slot_wal_keep_size: 2GB
  initdb:
    - encoding: UTF8
    - locale: C.UTF-8
    - data-checksums
  post_bootstrap: /etc/patroni/first-start

etcd3:
  # Only this machine's etcd. Patroni would go on listening to a silent one elsewhere, and notice a failover late.
  hosts: "@ADDRESS@:2379"
  use_proxies: true
  protocol: https
  cacert: /etc/patroni/machines-ca.pem
  cert: /etc/patroni/patroni.pem
  key: /etc/patroni/patroni.key
  username: root
  password: "@ETCD_PASSWORD@"

# Every request needs a certificate, and a change also needs the password.
restapi:
  listen: "@ADDRESS@:8008"
  connect_address: "@ADDRESS@:8008"
  cafile: /etc/patroni/machines-ca.pem
  certfile: /etc/patroni/patroni.pem
  keyfile: /etc/patroni/patroni.key
  verify_client: required
  authentication:
    username: patroni
    password: "@PATRONI_PASSWORD@"

# The certificate with which patronictl and the other machines ask. Since 3.1, Patroni does not take that of restapi.
ctl:
  cacert: /etc/patroni/machines-ca.pem
  certfile: /etc/patroni/patroni.pem
  keyfile: /etc/patroni/patroni.key

postgresql:
  listen: "@ADDRESS@:5432"
  connect_address: "@ADDRESS@:5432"
  bin_dir: /etc/patroni/bin
  data_dir: /var/lib/postgresql/growr
  pgpass: /var/lib/postgresql/patroni.pgpass
  use_unix_socket: true
  # A new standby would otherwise wait minutes for a checkpoint.
  basebackup:
    - checkpoint: fast
  authentication:
    # It has no password, and connects only on its own machine.
    superuser:
      username: postgres
    replication:
      username: replicator
      password: "@REPLICATION_PASSWORD@"
      sslmode: verify-full
      sslrootcert: /etc/patroni/machines-ca.pem
    rewind:
      username: rewinder
      password: "@REWIND_PASSWORD@"
      sslmode: verify-full
      sslrootcert: /etc/patroni/machines-ca.pem
  parameters:
    unix_socket_directories: /run/postgresql
    password_encryption: scram-sha-256
    ssl: "on"
    ssl_cert_file: /etc/patroni/patroni.pem
    ssl_key_file: /etc/patroni/patroni.key
  pg_hba:
    - local all postgres peer
    - hostssl growr,postgres,replication growr,rewinder,replicator @ADDRESS_1@/32 scram-sha-256
    - hostssl growr,postgres,replication growr,rewinder,replicator @ADDRESS_2@/32 scram-sha-256
    - hostssl growr,postgres,replication growr,rewinder,replicator @ADDRESS_3@/32 scram-sha-256

# A primary whose Patroni hangs can acknowledge nothing once its standby is promoted, so no machine needs to be reset.
watchdog:
  mode: "off"
