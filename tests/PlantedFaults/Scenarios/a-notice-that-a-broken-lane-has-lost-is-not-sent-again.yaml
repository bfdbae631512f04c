schema: aurigraph.sim/1
name: seed-81
seed: 81
warmup: 0s
duration: 1600ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 2, memory: 16000MB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 16000MB, storage: { cache: 8MB }, node: { threads: 64 } }
  onMemoryLimit: reject
network: { nic: 1Gbps, messageBatching: { maxDelay: 2ms } }
consensus: { electionTimeout: 300ms, heartbeat: 100ms, retainedEntries: 1, snapshotRate: 200KB }
batching: { maxTransactions: 100000, maxDelay: 50ms, maxBytes: 100MB, window: 3000B }
crypto: { scheme: none }
mempool: { maxBytes: 5250B, maxTransactions: 200000000 }
storage: { state: memory, checkpointInterval: 1s, nonces: ordered, cache: 1MB, writeBuffer: 256KB, retention: 30d }
workload:
  accounts: { count: 100, existing: 0.5 }
  stages:
    - { rampTo: 400/s, over: 400ms }
    - { rate: 200/s, for: rest }
  transactionSize: 250B
  submitTo: business
node: { applyParallelism: 2 }
costs: { diskQueueDepth: 80 }
simulation: { detail: full, segmentSize: 200KB, irregular: 0.3 }
safety: { liveness: on }
faults:
  - { at: 318ms, isolate: leader, for: 300ms }
  - { at: 959ms, isolate: leader, for: 1200ms }
  - { at: 397ms, crash: validator-5, restartAfter: 3533ms }
  - { at: 930ms, crash: validator-1, restartAfter: 33000ms }
  - { at: 663ms, partition: [[validator-1], [business-1]], for: 533ms }
  - { at: 930ms, crash: validator-2, restartAfter: 33000ms }
  - { at: 663ms, partition: [[validator-2], [business-1]], for: 533ms }
  - { at: 936ms, crash: validator-2, restartAfter: 30ms, crashes: 1, disk: restored }
  - { at: 967ms, clock: validator-2, behind: 2s, for: 50ms }
  - { at: 972ms, stall: validator-2, for: 30ms }
  - { at: 1001ms, crash: validator-2, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 700ms, stall: validator-5, for: 80ms }
  - { at: 779ms, crash: validator-5, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 789ms, stall: validator-5, for: 80ms }
  - { at: 868ms, crash: validator-5, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 874ms, clock: validator-5, ahead: 1d, for: 50ms }
  - { at: 879ms, stall: validator-5, for: 30ms }
  - { at: 908ms, crash: validator-5, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 608ms, stall: validator-2, for: 30ms }
  - { at: 637ms, crash: validator-2, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 644ms, stall: validator-2, for: 80ms }
  - { at: 723ms, crash: validator-2, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 131ms, isolate: business-1, for: 9s }
  - { at: 809ms, diskError: validator-1, requests: writes, for: 23ms }
  - { at: 1043ms, diskError: validator-1, requests: writes, for: 1ms }
  - { at: 1052ms, partition: [[validator-1, validator-3], [rest]], for: 4ms }
  - { at: 1086ms, pause: validator-3, for: 5ms }
  - { at: 1105ms, pause: validator-5, for: 7ms }
  - { at: 1324ms, link: { from: business-1, to: validator-4 }, loss: 0.21, for: 3ms }
  - { at: 1346ms, diskError: validator-4, requests: writes, for: 2ms }
  - { at: 1.43s, slow: leader, disk: 0.69, for: 5ms }
