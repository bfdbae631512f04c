schema: aurigraph.sim/1
name: cluster
warmup: 1s
duration: 5s
deployment:
  containers:
    - { role: validator, count: 3, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
    - { role: slim, cores: 2, memory: 1GB }
consensus: { electionTimeout: 800ms, heartbeat: 150ms }
batching: { maxDelay: 5ms }
storage: { engine: rocksdb, cache: 8MB, writeBuffer: 4MB }
crypto: { scheme: none }
node: { threads: 16 }
workload:
  transactionSize: 64B
  accounts: { count: 100, skew: none }
  stages: [ { rate: 100/s, for: rest } ]
