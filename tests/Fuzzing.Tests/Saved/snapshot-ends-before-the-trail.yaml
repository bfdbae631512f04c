schema: aurigraph.sim/1
name: seed-10500302
seed: 10500302
application: trial-records
workload:
  records: { existing: 10 }
  accounts: { count: 3000, existing: 0 }
  stages:
    - { rampTo: 100/s, over: 500ms }
    - { rate: 50/s, for: rest }
  transactionSize: 250B
  submitTo: business
  operations: { model: register, clients: 3, think: 50ms }
simulation:
  changedCalls: 0.5
  detail: full
  segmentSize: 2250B
  irregular: 0.3
  founding: false
  constants:
    - streamPartBytes=1
    - deferredBodyBytes=5000
    - pendingReferences=16
    - contracts=1
    - lookupGroupTransactions=3
    - accountBlockWords=64
    - accountBlocksPerSync=1
    - rowCommitBytes=37
    - logBufferBytes=101
    - scanBufferBytes=1009
    - rewriteBytes=8192
    - expiredSegments=1
    - catchUpPatienceMs=100
  closing: true
execution: { skippedCalls: [] }
warmup: 0s
duration: 2000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 1, memory: 16000MB, storage: { writeBuffer: 1MB } }
    - { role: business, count: 2, nodes: 1, cores: 1, memory: 512MB, disk: { size: 203MB } }
    - { role: slim, count: 2, nodes: 1, cores: 128, memory: 16000MB, storage: { cache: 64MB } }
network: { nic: 1Gbps, default: { latency: { distribution: uniform, min: 10us, max: 6000us } } }
consensus:
  electionTimeout: { min: 120ms, max: 240ms }
  preVote: false
  clockDrift: 0.2
  diskStallTimeout: 120ms
  heartbeat: 20ms
  dissemination: leader
  retainedEntries: 1
batching: { maxTransactions: 100000, maxDelay: 10ms }
storage:
  state: memory
  checkpointInterval: 50ms
  nonces: ordered
  cache: 1MB
  writeBuffer: 32MB
  compression: none
  retention: 200ms
runtime: { start: cold, startup: 3ms }
costs: { verifyGroupSpeedup: 7 }
safety: { liveness: on }
faults:
  - { at: 207ms, isolate: business-1, for: 1400ms }
  - { at: 400ms, stall: validator-1, for: 100ms }
  - { at: 499ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 530ms, stall: validator-2, for: 100ms }
  - { at: 629ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 660ms, stall: validator-3, for: 100ms }
  - { at: 759ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 790ms, stall: validator-1, for: 100ms }
  - { at: 889ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 920ms, stall: validator-2, for: 100ms }
  - { at: 1019ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1050ms, stall: validator-3, for: 100ms }
  - { at: 1149ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 1180ms, stall: validator-1, for: 100ms }
  - { at: 1279ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 1310ms, stall: validator-2, for: 100ms }
  - { at: 1409ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1440ms, stall: validator-3, for: 100ms }
  - { at: 1539ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 1570ms, stall: validator-1, for: 100ms }
  - { at: 1669ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 1700ms, stall: validator-2, for: 100ms }
  - { at: 1799ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1830ms, stall: validator-3, for: 100ms }
  - { at: 1929ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 460ms, reset: { from: slim-1, to: slim-2 } }
  - { at: 538ms, reset: { from: business-1, to: validator-2 } }
  - { at: 630ms, pause: business-1, for: 84ms }
  - { at: 650ms, reset: { from: slim-1, to: business-1 } }
  - { at: 777ms, memory: business-container-2, take: 1MB, for: 38ms }
  - { at: 841ms, partition: [[business-1, business-2], [rest]], oneWay: true, for: 274ms }
  - { at: 942ms, reset: { from: business-2, to: slim-1 } }
  - { at: 1049ms, partition: [[slim-2], [rest]], for: 111ms }
  - { at: 1148ms, reset: { from: slim-2, to: business-1 } }
  - { at: 1203ms, reset: { from: slim-2, to: business-2 } }
  - { at: 1286ms, reset: { from: slim-2, to: validator-3 } }
  - { at: 1296ms, reset: { from: business-2, to: validator-3 } }
  - { at: 1319ms, partition: [[business-2], [rest]], for: 15ms }
  - { at: 1371ms, pause: slim-1, for: 6ms }
  - { at: 1452ms, duplicate: business-1, share: 0.47, delay: 76ms, for: 282ms }
  - { at: 1486ms, partition: [[validator-1, validator-2, validator-3, business-1, business-2], [rest]], for: 55ms }
  - { at: 1568ms, memory: slim-container-2, take: 39MB, for: 198ms }
  - { at: 1578ms, memory: business-1, take: 8MB, for: 44ms }
  - { at: 1602ms, partition: [[slim-2], [rest]], for: 6ms }
  - { at: 1621ms, partition: [[validator-1, validator-2, validator-3, slim-1], [rest]], oneWay: true, for: 9ms }
  - { at: 1651ms, reset: { from: business-2, to: validator-1 } }
  - { at: 1664ms, reset: { from: slim-1, to: validator-2 } }
  - { at: 1749ms, crash: slim-1, restartAfter: 48ms, disk: damaged }
  - { at: 1845ms, partition: [[business-2, slim-1], [rest]], for: 8ms }
  - { at: 1875ms, isolate: slim-2, direction: both, for: 7ms }
  - { at: 1926ms, crash: business-1, restartAfter: 21ms, disk: wiped }
