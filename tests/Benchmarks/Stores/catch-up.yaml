# A business node with 512 MB loses its disk, and must get 2 GB of records under load. It needs 10 GB of disk.
schema: aurigraph.sim/1
name: catch-up
warmup: 5s
duration: 420s
drain: 300s
deployment:
  containers:
    - { role: validator, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 512MB }
consensus: { electionTimeout: 2s, heartbeat: 200ms, retainedEntries: 20, snapshotRate: 200MB }
crypto: { scheme: none }
batching: { maxDelay: 100ms }
storage: { cache: 64MB, writeBuffer: 32MB }
workload:
  accounts: { count: 1K }
  records: { existing: 2M }
  client: { failover: true }
  mix: [ { name: change, share: 100%, records: { changes: 1, size: 1KB } } ]
  stages: [ { rate: 500/s, for: rest } ]
faults: [ { at: 8s, crash: business-2, restartAfter: 1s, disk: wiped } ]
