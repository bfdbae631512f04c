schema: aurigraph.sim/1
name: seed-47
seed: 47
warmup: 0s
duration: 2000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 1, memory: 512MB }
    - { role: business, count: 1, nodes: 1, cores: 4, memory: 1024MB, storage: { writeBuffer: 1MB } }
    - { role: slim, count: 7, nodes: 1, cores: 2, memory: 256MB }
network: { nic: 10Gbps, messageBatching: { maxDelay: 2ms } }
consensus: { electionTimeout: 120ms, heartbeat: 30ms, maxAppendBytes: 64MB, retainedEntries: 10 }
batching: { maxTransactions: 1, maxDelay: 5ms }
observers: { dissemination: tree, fanOut: 3 }
storage:
  state: memory
  checkpointInterval: 200ms
  nonces: any
  cache: 64MB
  writeBuffer: 256KB
  writeAmplification: 1
  retention: 200ms
workload:
  accounts: { count: 100 }
  stages:
    - { rate: 100/s, for: 1000ms }
    - { rate: 0/s, for: rest }
  transactionSize: 2000B
  submitTo: business
  imbalance: { zipf: 4 }
  client: { failover: false }
costs: { diskSyncLatency: 5ms, diskReadBandwidth: 500MB/s }
simulation:
  detail: full
  segmentSize: 1KB
  irregular: 0.1
  founding: false
  constants:
    - archivePartBytes=40000
    - deferredBodyBytes=1
    - keptOutcomes=5
    - trailEntries=32
    - lookupGroupTransactions=7
    - accountBlocksPerSync=1
    - rowCommitBytes=1009
    - logBufferBytes=101
    - rewriteBytes=4096
    - checkpointIntervalMs=200
    - catchUpPatienceMs=1000
  closing: true
safety: { liveness: on }
faults:
  - { at: 1264ms, join: validator-4 }
  - { at: 1505ms, isolate: leader, for: 120ms }
  - { at: 586ms, isolate: leader, for: 240ms }
  - { at: 708ms, crash: validator-1, restartAfter: 10ms, crashes: 1, disk: torn }
  - { at: 708ms, crash: validator-4, restartAfter: 60ms, crashes: 1, disk: torn }
  - { at: 960ms, stall: validator-1, for: 250ms }
  - { at: 1040ms, crash: validator-1, restartAfter: 10ms, crashes: 1, disk: torn }
  - { at: 1040ms, crash: validator-2, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 960ms, stall: validator-3, for: 80ms }
  - { at: 1040ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: kept }
  - { at: 960ms, stall: validator-4, for: 250ms }
  - { at: 1040ms, crash: validator-4, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 1040ms, crash: business-1, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 517ms, isolate: leader, for: 480ms }
  - { at: 310ms, crash: business-1 }
  - { at: 1710ms, restart: business-1 }
  - { at: 872ms, stall: slim-1, for: 80ms }
  - { at: 951ms, crash: slim-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 1053ms, crash: slim-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 1135ms, clock: validator-4, behind: 31d, for: 300ms }
  - { at: 1136ms, stall: validator-4, for: 30ms }
  - { at: 1165ms, crash: validator-4, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 859ms, crash: validator-1, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 859ms, crash: validator-2, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 859ms, crash: validator-3, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 859ms, crash: validator-4, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 859ms, crash: business-1, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 859ms, crash: slim-1, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 859ms, crash: slim-2, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 893ms, diskError: validator-1, requests: writes, for: 30ms }
  - { at: 894ms, crash: validator-1, restartAfter: 1ms, disk: torn }
  - { at: 893ms, diskError: validator-2, requests: writes, for: 30ms }
  - { at: 894ms, crash: validator-2, restartAfter: 1ms, disk: torn }
  - { at: 893ms, diskError: validator-3, requests: writes, for: 30ms }
  - { at: 894ms, crash: validator-3, restartAfter: 1ms, disk: torn }
  - { at: 893ms, diskError: validator-4, requests: writes, for: 30ms }
  - { at: 894ms, crash: validator-4, restartAfter: 1ms, disk: torn }
  - { at: 893ms, diskError: business-1, requests: writes, for: 30ms }
  - { at: 894ms, crash: business-1, restartAfter: 1ms, disk: torn }
  - { at: 893ms, diskError: slim-1, requests: writes, for: 30ms }
  - { at: 894ms, crash: slim-1, restartAfter: 1ms, disk: torn }
  - { at: 893ms, diskError: slim-2, requests: writes, for: 30ms }
  - { at: 894ms, crash: slim-2, restartAfter: 1ms, disk: torn }
  - { at: 953ms, stall: validator-1, for: 80ms }
  - { at: 1032ms, crash: validator-1, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 953ms, stall: validator-2, for: 80ms }
  - { at: 1032ms, crash: validator-2, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 953ms, stall: validator-3, for: 80ms }
  - { at: 1032ms, crash: validator-3, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 953ms, stall: validator-4, for: 80ms }
  - { at: 1032ms, crash: validator-4, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 953ms, stall: business-1, for: 80ms }
  - { at: 1032ms, crash: business-1, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 953ms, stall: slim-1, for: 80ms }
  - { at: 1032ms, crash: slim-1, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 953ms, stall: slim-2, for: 80ms }
  - { at: 1032ms, crash: slim-2, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 1093ms, stall: validator-1, for: 80ms }
  - { at: 1172ms, crash: validator-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 1093ms, stall: validator-2, for: 80ms }
  - { at: 1172ms, crash: validator-2, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 1093ms, stall: validator-3, for: 80ms }
  - { at: 1172ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 1093ms, stall: validator-4, for: 80ms }
  - { at: 1172ms, crash: validator-4, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 1093ms, stall: business-1, for: 80ms }
  - { at: 1172ms, crash: business-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 1093ms, stall: slim-1, for: 80ms }
  - { at: 1172ms, crash: slim-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 1093ms, stall: slim-2, for: 80ms }
  - { at: 1172ms, crash: slim-2, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 1ms, clock: slim-1, ahead: 1d, for: 614ms }
  - { at: 1ms, clock: slim-2, ahead: 1d, for: 614ms }
  - { at: 1ms, clock: validator-1, ahead: 1d, for: 614ms }
  - { at: 433ms, isolate: business-1, for: 4s }
  - { at: 104ms, stall: validator-1, for: 4ms }
  - { at: 261ms, partition: [[validator-2, slim-1], [rest]], oneWay: true, for: 1ms }
  - { at: 311ms, diskError: validator-2, requests: syncs, for: 2ms }
  - { at: 424ms, duplicate: validator-4, share: 0.26, delay: 20ms, for: 23ms }
  - { at: 483ms, transfer: validator-1 }
  - { at: 577ms, transfer: validator-3 }
  - { at: 627ms, isolate: validator-1, direction: both, for: 5ms }
  - { at: 648ms, stall: validator-1, for: 4ms }
  - { at: 793ms, stall: validator-2, for: 4ms }
  - { at: 910ms, duplicate: validator-1, share: 0.93, delay: 2ms, for: 21ms }
  - { at: 1001ms, transfer: validator-3 }
  - { at: 1039ms, duplicate: validator-4, share: 0.06, delay: 26ms, for: 9ms }
  - { at: 1075ms, isolate: leader, direction: inbound, for: 3ms }
  - { at: 1158ms, partition: [[validator-1, business-1, slim-2, slim-3, slim-4, slim-5, slim-7], [rest]], oneWay: true, for: 7ms }
  - { at: 1195ms, duplicate: validator-3, share: 0.45, delay: 56ms, for: 4ms }
  - { at: 1206ms, partition: [[validator-1, validator-3, validator-4, business-1, slim-6, slim-7], [rest]], oneWay: true, for: 3ms }
  - { at: 1229ms, diskError: validator-3, requests: reads, for: 59ms }
  - { at: 1305ms, duplicate: leader, delay: 3ms, for: 16ms }
  - { at: 1343ms, partition: [[validator-1, validator-2, validator-4, business-1, slim-2, slim-3, slim-7], [rest]], oneWay: true, for: 13ms }
  - { at: 1.4s, isolate: slim-5, direction: inbound, for: 2ms }
  - { at: 1464ms, reset: { from: slim-3, to: business-1 } }
  - { at: 1551ms, isolate: validator-1, direction: inbound, for: 1ms }
  - { at: 1598ms, duplicate: validator-1, delay: 72ms, for: 2ms }
  - { at: 1693ms, partition: [[validator-1, validator-4, business-1, slim-1, slim-2, slim-3, slim-5, slim-6], [rest]], for: 25ms }
  - { at: 1779ms, diskError: leader, requests: reads, for: 40ms }
  - { at: 1794ms, transfer: validator-1 }
  - { at: 1812ms, transfer: validator-1 }
  - { at: 1895ms, diskError: validator-2, requests: writes, for: 6ms }
  - { at: 1945ms, isolate: leader, direction: both, for: 17ms }
  - { at: 1946ms, duplicate: slim-container-4, delay: 14ms, for: 10ms }
  - { at: 1988ms, duplicate: validator-3, delay: 7ms, for: 8ms }
