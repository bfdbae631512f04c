schema: aurigraph.sim/1
name: seed-81
seed: 81
application: trial-records
workload:
  records: { existing: 40 }
  accounts: { count: 10, skew: { zipf: 2 }, existing: 0.5 }
  stages:
    - { rampTo: 100/s, over: 400ms }
    - { rate: 50/s, for: rest }
  transactionSize: 250B
  submitTo: business
simulation: { changedCalls: 0.05, detail: full, segmentSize: 4500B, irregular: 0.3, founding: false, closing: true }
execution:
  skippedCalls:
    - { entry: 3, position: 1 }
    - { entry: 35, position: 0 }
    - { entry: 25, position: 0 }
    - { entry: 9, position: 0 }
warmup: 0s
duration: 1600ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 2, memory: 16000MB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 16000MB, storage: { cache: 8MB }, node: { threads: 64 } }
    - { role: slim, count: 2, nodes: 1, cores: 2, memory: 256MB }
  onMemoryLimit: reject
network: { nic: 1Gbps, messageBatching: { maxDelay: 2ms } }
consensus: { electionTimeout: 300ms, quorum: supermajority, heartbeat: 100ms, retainedEntries: 50, snapshotRate: 200KB }
batching: { maxTransactions: 100000, maxDelay: 150ms, maxBytes: 100MB, window: 52500B }
crypto: { scheme: none }
mempool: { maxBytes: 5250B, maxTransactions: 200000000 }
observers: { maxDelay: 1ms }
storage: { state: memory, checkpointInterval: 200ms, nonces: any, cache: 1MB, writeBuffer: 256KB, retention: 30d }
node: { applyParallelism: 2 }
costs: { diskQueueDepth: 80 }
safety: { liveness: on }
faults:
  - { at: 318ms, isolate: leader, for: 300ms }
  - { at: 959ms, isolate: leader, for: 1200ms }
  - { at: 164ms, isolate: business-1, for: 1120ms }
  - { at: 1ms, clock: slim-1, ahead: 1d, for: 485ms }
  - { at: 1ms, clock: slim-2, ahead: 1d, for: 485ms }
  - { at: 1ms, clock: validator-1, ahead: 1d, for: 485ms }
  - { at: 131ms, isolate: business-1, for: 9s }
  - { at: 809ms, diskError: validator-2, requests: writes, for: 23ms }
  - { at: 1043ms, diskError: validator-1, requests: writes, for: 1ms }
  - { at: 1052ms, partition: [[validator-1, validator-3], [rest]], oneWay: true, for: 10ms }
  - { at: 1125ms, pause: validator-1, for: 8ms }
