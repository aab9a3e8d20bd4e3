# Many organizations on a cluster of three, with a PostgreSQL, and a proxy that gets its certificates by itself.
# It survives the loss of a member, not of this machine.
# Fill in .env (see .env.example) and secrets/smtp-password, then: docker compose up -d --build
name: growr-cluster

x-logging: &logging
  driver: json-file
  options: {max-size: 20m, max-file: "5"}

x-member: &member
  image: growr:2.1.0
  # The service "keys" builds it.
  pull_policy: never
  restart: unless-stopped
  logging: *logging
  stop_grace_period: 1m
  env_file: .env
  read_only: true
  tmpfs: /tmp
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  secrets: [smtp-password]
  depends_on:
    database:
      condition: service_healthy
    keys:
      condition: service_completed_successfully

x-settings: &settings
  # Written into credentials, so choose the name once.
  GROWR_PUBLIC_URL: https://${GROWR_HOST:?is missing in .env}
  # Only this file and the proxy read it.
  GROWR_HOST: ""
  GROWR_HTTP: 0.0.0.0:8080
  # Slow uploads and downloads wait in temporary files, which in /tmp would take memory.
  TMPDIR: /data
  # Without TLS members listen to this network alone.
  GROWR_HTTP_PROXY: 10.73.51.0/24
  GROWR_DATABASE: Host=/var/run/postgresql;Database=growr;Username=growr
  GROWR_KEY_FILE: /keys/shared.key
  GROWR_CLUSTER_AUTHORITY: /keys/members-ca.pem
  GROWR_SMTP: ${GROWR_SMTP:?is missing in .env}
  GROWR_SMTP_FROM: ${GROWR_SMTP_FROM:?is missing in .env}
  GROWR_SMTP_PASSWORD_FILE: /run/secrets/smtp-password
  GROWR_LOG_FORMAT: json
  GROWR_METRICS: 0.0.0.0:9464
  GROWR_METRICS_COLLECTOR: 10.73.51.0/24

services:
  proxy:
    image: caddy:2.11
    restart: unless-stopped
    logging: *logging
    environment:
      GROWR_HOST: ${GROWR_HOST:?is missing in .env}
      TRUSTED_PROXIES: ${TRUSTED_PROXIES:-}
    networks: [clients, default]
    ports:
      - "80:80"
      - "443:443"
      - "443:443/udp"
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data

  keys:
    image: growr:2.1.0
    build:
      context: ../../..
      dockerfile: deploy/container/Dockerfile
    entrypoint: [sh, /make-keys.sh]
    command: [node-1, node-2, node-3]
    network_mode: none
    logging: *logging
    cap_drop: [ALL]
    healthcheck:
      disable: true
    volumes: ["./make-keys.sh:/make-keys.sh:ro", "authority:/data", "keys:/keys"]

  # Fixed addresses, because the name of a container is gone while it is down. Peers copy books from any member's port.
  node-1:
    <<: *member
    environment:
      <<: *settings
      GROWR_MEMBER: node-1
      GROWR_CLUSTER: 10.73.51.11:4053
      GROWR_CLUSTER_CERTIFICATE: /keys/node-1.pem
      GROWR_CLUSTER_KEY: /keys/node-1.key
      GROWR_NETWORK_ADDRESS: ${GROWR_NETWORK:+$GROWR_HOST:49737}
    networks:
      default:
        ipv4_address: 10.73.51.11
    ports: ["49737:49737"]
    volumes:
      - data-1:/data
      - keys:/keys:ro
      - database-socket:/var/run/postgresql
      - ${BACKUP_FOLDER:-backups}:/backups

  node-2:
    <<: *member
    environment:
      <<: *settings
      GROWR_MEMBER: node-2
      GROWR_CLUSTER: 10.73.51.12:4053
      GROWR_CLUSTER_CERTIFICATE: /keys/node-2.pem
      GROWR_CLUSTER_KEY: /keys/node-2.key
      GROWR_NETWORK_ADDRESS: ${GROWR_NETWORK:+$GROWR_HOST:49738}
    networks:
      default:
        ipv4_address: 10.73.51.12
    ports: ["49738:49737"]
    volumes:
      - data-2:/data
      - keys:/keys:ro
      - database-socket:/var/run/postgresql
      - ${BACKUP_FOLDER:-backups}:/backups

  node-3:
    <<: *member
    environment:
      <<: *settings
      GROWR_MEMBER: node-3
      GROWR_CLUSTER: 10.73.51.13:4053
      GROWR_CLUSTER_CERTIFICATE: /keys/node-3.pem
      GROWR_CLUSTER_KEY: /keys/node-3.key
      GROWR_NETWORK_ADDRESS: ${GROWR_NETWORK:+$GROWR_HOST:49739}
    networks:
      default:
        ipv4_address: 10.73.51.13
    ports: ["49739:49737"]
    volumes:
      - data-3:/data
      - keys:/keys:ro
      - database-socket:/var/run/postgresql
      - ${BACKUP_FOLDER:-backups}:/backups

  database:
    image: postgres:17
    restart: unless-stopped
    logging: *logging
    stop_grace_period: 1m
    shm_size: 256m
    # Only members have the volume of its socket, so there is no password that could be lost.
    command: [postgres, -c, listen_addresses=127.0.0.1, -c, max_connections=400]
    environment:
      POSTGRES_USER: growr
      POSTGRES_DB: growr
      POSTGRES_HOST_AUTH_METHOD: trust
    healthcheck:
      # By TCP, which the server does not have yet while it sets itself up.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=growr]
      interval: 5s
      start_period: 5m
    volumes:
      - database:/var/lib/postgresql/data
      - database-socket:/var/run/postgresql

networks:
  # Without IPv6 here, Docker passes IPv6 connections on from its own address, and their clients share one rate limit.
  clients:
    enable_ipv6: true
    ipam:
      config:
        - subnet: fd6b:1c73:9e40:51::/64
  default:
    ipam:
      config:
        - subnet: 10.73.51.0/24
          # Other containers must not take the address of a member that is down.
          ip_range: 10.73.51.128/25

secrets:
  smtp-password:
    # The node's user must be able to read it: chown 1654 secrets/smtp-password
    file: ./secrets/smtp-password

volumes:
  authority:
  backups:
  certificates:
  data-1:
  data-2:
  data-3:
  database:
  database-socket:
  # Nothing in the database can be opened without it. It is in every backup.
  keys:
