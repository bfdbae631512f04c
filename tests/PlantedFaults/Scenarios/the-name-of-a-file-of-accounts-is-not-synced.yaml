schema: aurigraph.sim/1
name: seed-5
seed: 5
warmup: 0s
duration: 2000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 3, cores: 2, memory: 512MB }
    - { role: business, count: 3, nodes: 1, cores: 0.5, memory: 256MB, storage: { writeBuffer: 32MB } }
    - { role: slim, count: 3, nodes: 1, cores: 2, memory: 16000MB, storage: { cache: 64MB, writeBuffer: 32MB } }
  onMemoryLimit: reject
network:
  nic: 10Gbps
  default: { latency: { distribution: uniform, min: 10us, max: 1200us } }
  messageBatching: { maxDelay: 200us }
consensus:
  electionTimeout: 120ms
  checkQuorum: false
  clockDrift: 0.2
  heartbeat: 20ms
  dissemination: leader
  maxInflightAppends: 1
  maxAppendEntries: 20
  promotionLag: 10
  retainedEntries: 1
batching: { maxTransactions: 20, maxDelay: 150ms }
observers: { dissemination: tree, fanOut: 3 }
storage:
  state: memory
  checkpointInterval: 30s
  nonces: ordered
  cache: 64MB
  writeBuffer: 32MB
  writeBuffers: 4
  compression: none
  retention: 200ms
workload:
  accounts: { count: 3000, skew: { zipf: 1 } }
  stages:
    - { rampTo: 200/s, over: 500ms }
    - { rate: 100/s, for: rest }
  transactionSize: 32B
  submitTo: business
  arrival: { burst: { factor: 2, on: 200ms, off: 400ms } }
node: { threads: 1, threadStack: 96KB }
runtime: { base: 50MB }
simulation:
  detail: full
  segmentSize: 2KB
  damagedBodies: 0.01
  founding: false
  constants:
    - snapshotPartBytes=4099
    - streamPartBytes=96
    - archivePartBytes=96
    - smallBodyBytes=64
    - deferredBodyBytes=640
    - carriedBodyBytes=1
    - pulledBodies=16
    - pendingReferences=4
    - recentTransfers=2
    - keptOutcomes=200
    - outcomePiece=1
    - contracts=1
    - trailEntries=32
    - lookupGroupTransactions=3
    - checkpointEntries=3
    - accountBlockWords=64
    - accountBlocksPerSync=2
    - rowCommitBytes=1009
    - logBlockBytes=8
    - logBufferBytes=1009
    - scanBufferBytes=37
    - rewriteBytes=8192
    - spareSegments=2
    - cachedSegments=2
    - singleSyncs=1
    - expiredSegments=1
    - checkpointIntervalMs=50
    - identityIntervalMs=200
    - unreferencedBodyMs=100
    - catchUpPatienceMs=1000
    - gapPatienceMs=500
    - versionWaitMs=1000
    - stateBufferBytes=20000
    - streamWindowBytes=13200
  closing: true
safety: { liveness: on }
faults:
  - { at: 1535ms, leave: validator-2 }
  - { at: 379ms, diskError: validator-6, requests: syncs, for: 30ms }
  - { at: 380ms, crash: validator-6, restartAfter: 1ms, disk: torn }
  - { at: 410ms, stall: validator-6, for: 30ms }
  - { at: 439ms, crash: validator-6, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 280ms, diskError: validator-1, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: validator-2, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: validator-3, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: validator-4, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: validator-5, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: validator-6, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: validator-7, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: validator-8, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: validator-9, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: business-1, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: slim-1, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: slim-2, requests: syncs, for: 30ms }
  - { at: 340ms, stall: validator-1, for: 30ms }
  - { at: 369ms, crash: validator-1, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: validator-2, for: 30ms }
  - { at: 369ms, crash: validator-2, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: validator-3, for: 30ms }
  - { at: 369ms, crash: validator-3, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: validator-4, for: 30ms }
  - { at: 369ms, crash: validator-4, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: validator-5, for: 30ms }
  - { at: 369ms, crash: validator-5, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: validator-6, for: 30ms }
  - { at: 369ms, crash: validator-6, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: validator-7, for: 30ms }
  - { at: 369ms, crash: validator-7, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: validator-8, for: 30ms }
  - { at: 369ms, crash: validator-8, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: validator-9, for: 30ms }
  - { at: 369ms, crash: validator-9, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: business-1, for: 30ms }
  - { at: 369ms, crash: business-1, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: slim-1, for: 30ms }
  - { at: 369ms, crash: slim-1, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: slim-2, for: 30ms }
  - { at: 369ms, crash: slim-2, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 1ms, clock: slim-1, behind: 31d, for: 1342ms }
  - { at: 1ms, clock: slim-2, behind: 31d, for: 1342ms }
  - { at: 1ms, clock: business-1, behind: 31d, for: 1342ms }
  - { at: 9ms, transfer: validator-4 }
  - { at: 30ms, transfer: validator-9 }
  - { at: 46ms, transfer: validator-3 }
  - { at: 54ms, clock: slim-3, jump: 7ms, rate: 0.9864, for: 29ms }
  - { at: 131ms, pause: slim-3, for: 84ms }
  - { at: 142ms, diskError: slim-2, requests: writes, for: 4ms }
  - { at: 184ms, transfer: validator-6 }
  - { at: 241ms, transfer: validator-2 }
  - { at: 301ms, pause: slim-2, for: 21ms }
  - { at: 344ms, transfer: validator-7 }
  - { at: 372ms, transfer: validator-1 }
  - { at: 374ms, transfer: validator-8 }
  - { at: 483ms, pause: slim-2, for: 29ms }
  - { at: 496ms, duplicate: slim-container-1, share: 0.69, for: 27ms }
  - { at: 535ms, diskError: slim-3, requests: syncs, for: 110ms }
  - { at: 548ms, transfer: validator-2 }
  - { at: 606ms, transfer: validator-9 }
  - { at: 792ms, transfer: validator-1 }
  - { at: 972ms, duplicate: slim-container-1, share: 0.46, for: 10ms }
  - { at: 993ms, partition: [[business-3, slim-1, slim-2], [rest]], oneWay: true, for: 132ms }
  - { at: 1045ms, transfer: validator-7 }
  - { at: 1.06s, transfer: validator-9 }
  - { at: 1113ms, transfer: validator-4 }
  - { at: 1191ms, clock: business-container-2, jump: 9ms, rate: 1.1004, for: 30ms }
  - { at: 1258ms, transfer: validator-8 }
  - { at: 1331ms, clock: slim-2, jump: 6ms, for: 13ms }
  - { at: 1338ms, clock: business-3, rate: 0.8922, for: 21ms }
  - { at: 1377ms, transfer: validator-4 }
  - { at: 1565ms, transfer: validator-6 }
  - { at: 1597ms, duplicate: slim-container-2, share: 0.44, delay: 10ms, for: 3ms }
  - { at: 1606ms, clock: validator-8, jump: 24ms, behind: 979s, for: 227ms }
  - { at: 1665ms, partition: [[slim-2, slim-3], [rest]], oneWay: true, for: 191ms }
  - { at: 1723ms, clock: leader, jump: 154ms, rate: 1.0724, ahead: 1m, for: 6ms }
  - { at: 1724ms, duplicate: validator-1, share: 0.65, for: 5ms }
  - { at: 1847ms, slow: slim-2, disk: 0.27, for: 2ms }
  - { at: 1864ms, slow: business-2, disk: 0.05, for: 4ms }
  - { at: 1908ms, transfer: validator-5 }
  - { at: 1949ms, duplicate: validator-1, delay: 8ms, for: 3ms }
  - { at: 1962ms, duplicate: slim-container-2, share: 0.07, delay: 1ms, for: 8ms }
