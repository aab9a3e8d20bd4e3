# CloudNativePG starts the servers, and promotes a standby when the primary is gone.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: growr-database
spec:
  instances: 3
  affinity:
    # By default two servers may share a machine.
    podAntiAffinityType: required
  bootstrap:
    initdb:
      database: growr
      owner: growr
      dataChecksums: true
  postgresql:
    parameters:
      # Each member needs 100.
      max_connections: "320"
      # The log that is kept for an absent standby grows by 4.5 GB a day, and a full disk stops all lending.
      max_slot_wal_keep_size: 4GB
    synchronous:
      # Each commit waits for either standby.
      method: any
      number: 1
      # Without any standby, commits wait. Otherwise they would be acknowledged with one copy.
      dataDurability: required
      # A standby is promoted only if it is certain to have every acknowledged commit.
      failoverQuorum: true
  primaryUpdateMethod: switchover
  # Members keep their connections, so a server that is told to stop would wait three minutes for them in vain.
  smartShutdownTimeout: 5
  storage:
    size: 20Gi
  resources:
    requests:
      cpu: 500m
      memory: 2Gi
    limits:
      memory: 2Gi
