schema: aurigraph.sim/1
name: seed-12
seed: 12
warmup: 0s
duration: 2000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 2, memory: 16000MB, storage: { writeBuffers: 1 }, disk: { size: 301MB } }
    - { role: business, count: 1, nodes: 2, cores: 49, memory: 512MB, storage: { cache: 8MB, writeBuffers: 3 } }
    - { role: slim, count: 1, nodes: 1, cores: 2, memory: 1024MB, storage: { cache: 8MB }, node: { threads: 64 } }
network: { nic: 25Gbps, window: 37MB, peerBuffer: 64KB }
consensus:
  electionTimeout: 120ms
  preVote: false
  clockDrift: 0.2
  heartbeat: 40ms
  dissemination: leader
  appendDelay: 10ms
  promotionLag: 10
batching: { maxTransactions: 100, maxDelay: 400ms, maxBytes: 505000B }
mempool: { maxBytes: 290MB }
observers: { maxDelay: 20ms }
storage:
  state: memory
  checkpointInterval: 30s
  nonces: ordered
  engine: rocksdb
  cache: 64MB
  writeBuffer: 32MB
  bloomFilterBits: 20
  dataSize: 1MB
workload:
  accounts: { count: 10000 }
  stages:
    - { rate: 50/s, for: rest }
  transactionSize: 500000B
  submitTo: leader
  arrival: { burst: { factor: 5, on: 80ms, off: 1000ms } }
  retry: { after: 10ms, max: 1 }
runtime: { startup: 200ms, base: 150MB }
node: { threadStack: 16KB }
costs: { diskSyncLatency: 2ms, diskReadLatency: 100us }
safety: { liveness: on }
faults: []
