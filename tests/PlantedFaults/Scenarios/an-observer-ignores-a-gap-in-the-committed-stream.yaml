schema: aurigraph.sim/1
name: seed-1
seed: 1
warmup: 0s
duration: 5000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 13056MB, storage: { cache: 64MB } }
    - { role: business, count: 3, nodes: 1, cores: 2, memory: 512MB, storage: { writeBuffer: 32MB } }
    - { role: slim, count: 2, nodes: 1, cores: 128, memory: 13056MB }
network: { nic: 25Gbps, local: { latency: 1us }, window: 37MB }
consensus:
  electionTimeout: { min: 120ms, max: 360ms }
  preVote: false
  leaseReads: true
  diskStallTimeout: 1000ms
  heartbeat: 30ms
  maxInflightAppends: 8
  maxAppendEntries: 20
  maxUncommittedBytes: 5GB
  retainedEntries: 10
  snapshotRate: 200KB
batching: { policy: waiting, underWay: 1, maxTransactions: 1, maxDelay: 2ms }
mempool: { maxBytes: 16MB }
storage: { nonces: any, cache: 32MB, writeBuffer: 4096MB, dataSize: 1MB }
workload:
  accounts: { count: 1000, skew: { zipf: 2 } }
  stages:
    - { rate: 50/s, for: rest }
  transactionSize: 500000B
  submitTo: validator
  client: { failover: true }
  arrival: { closed: { clients: 50, think: 30ms, timeout: 1000ms } }
crypto: { verify: every-container }
costs: { diskReadIops: 1M/s }
safety: { liveness: on }
faults:
  - { at: 222ms, stall: validator-1, for: 4ms }
  - { at: 392ms, crash: business-3, restartAfter: 16ms, disk: unsynced }
  - { at: 524ms, isolate: business-container-2, direction: both, for: 2ms }
  - { at: 680ms, diskError: validator-1, requests: reads, for: 4ms }
  - { at: 997ms, transfer: validator-3 }
  - { at: 1321ms, transfer: validator-3 }
  - { at: 1662ms, reset: { from: business-3, to: slim-1 } }
  - { at: 1859ms, transfer: validator-1 }
  - { at: 2026ms, transfer: validator-3 }
  - { at: 2047ms, partition: [[business-2, slim-1, slim-2], [rest]], for: 1ms }
  - { at: 2237ms, crash: validator-1, restartAfter: 51ms, disk: damaged }
  - { at: 2246ms, diskError: slim-2, requests: reads, for: 2ms }
  - { at: 2618ms, transfer: validator-1 }
  - { at: 2704ms, diskError: business-container-3, requests: writes, for: 38ms }
  - { at: 2877ms, reset: { from: slim-1, to: business-3 } }
  - { at: 3059ms, crash: business-3, restartAfter: 7ms, disk: damaged }
  - { at: 3136ms, partition: [[business-1, business-3], [rest]], for: 2ms }
  - { at: 3289ms, partition: [[slim-1], [rest]], for: 12ms }
  - { at: 3405ms, duplicate: business-2, delay: 52ms, for: 10ms }
  - { at: 3558ms, transfer: validator-2 }
  - { at: 3975ms, transfer: validator-1 }
  - { at: 4292ms, duplicate: slim-container-1, delay: 4ms, for: 1ms }
  - { at: 4414ms, transfer: validator-2 }
  - { at: 4787ms, transfer: validator-2 }
  - { at: 4904ms, pause: slim-2, for: 6ms }
