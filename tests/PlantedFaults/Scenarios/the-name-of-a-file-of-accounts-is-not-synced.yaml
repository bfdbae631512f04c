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
batching: { maxTransactions: 5, maxDelay: 10ms }
storage:
  state: memory
  checkpointInterval: 50ms
  nonces: ordered
  cache: 64MB
  writeBuffer: 32MB
  writeBuffers: 4
  compression: none
workload:
  accounts: { count: 3000 }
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
  segmentSize: 2320B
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
    - identityIntervalMs=50
    - unreferencedBodyMs=100
    - catchUpPatienceMs=1000
    - gapPatienceMs=500
    - versionWaitMs=1000
  closing: true
safety: { liveness: on }
faults:
  - { at: 1535ms, leave: validator-2 }
  - { at: 1429ms, stall: validator-9, for: 80ms }
  - { at: 1508ms, crash: validator-9, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 1515ms, stall: validator-9, for: 30ms }
  - { at: 1544ms, crash: validator-9, restartAfter: 1ms, crashes: 1, disk: unsynced }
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
  - { at: 400ms, stall: validator-1, for: 100ms }
  - { at: 499ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 530ms, stall: validator-2, for: 100ms }
  - { at: 629ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 660ms, stall: validator-3, for: 100ms }
  - { at: 759ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 790ms, stall: validator-4, for: 100ms }
  - { at: 889ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 920ms, stall: validator-5, for: 100ms }
  - { at: 1019ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 1050ms, stall: validator-6, for: 100ms }
  - { at: 1149ms, crash: validator-6, restartAfter: 1ms, disk: unsynced }
  - { at: 1180ms, stall: validator-7, for: 100ms }
  - { at: 1279ms, crash: validator-7, restartAfter: 1ms, disk: unsynced }
  - { at: 1310ms, stall: validator-8, for: 100ms }
  - { at: 1409ms, crash: validator-8, restartAfter: 1ms, disk: unsynced }
  - { at: 1440ms, stall: validator-9, for: 100ms }
  - { at: 1539ms, crash: validator-9, restartAfter: 1ms, disk: unsynced }
  - { at: 1570ms, stall: validator-1, for: 100ms }
  - { at: 1669ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 1700ms, stall: validator-2, for: 100ms }
  - { at: 1799ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1830ms, stall: validator-3, for: 100ms }
  - { at: 1929ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 1ms, clock: business-1, behind: 31d, for: 1342ms }
  - { at: 9ms, transfer: validator-4 }
  - { at: 30ms, transfer: validator-9 }
  - { at: 46ms, transfer: validator-3 }
  - { at: 54ms, clock: business-3, jump: 7ms, rate: 0.9864, for: 29ms }
  - { at: 131ms, pause: business-3, for: 84ms }
  - { at: 142ms, clock: business-container-3, jump: 9ms, for: 39ms }
  - { at: 165ms, transfer: validator-1 }
  - { at: 202ms, duplicate: business-1, share: 0.41, delay: 71ms, for: 3ms }
  - { at: 230ms, pause: business-3, for: 29ms }
  - { at: 243ms, duplicate: business-container-2, share: 0.69, for: 27ms }
  - { at: 282ms, diskError: business-3, requests: syncs, for: 110ms }
  - { at: 295ms, transfer: validator-2 }
  - { at: 353ms, transfer: validator-9 }
  - { at: 539ms, transfer: validator-1 }
  - { at: 719ms, duplicate: business-container-2, share: 0.46, for: 10ms }
  - { at: 740ms, partition: [[business-3], [rest]], for: 71ms }
  - { at: 800ms, transfer: validator-7 }
  - { at: 813ms, transfer: validator-8 }
  - { at: 886ms, pause: business-2, for: 15ms }
  - { at: 999ms, transfer: validator-1 }
  - { at: 1174ms, transfer: validator-2 }
  - { at: 1205ms, transfer: validator-9 }
  - { at: 1207ms, clock: business-3, jump: 96ms, rate: 1.0165, behind: 15s, for: 8ms }
  - { at: 1383ms, slow: business-container-1, cpu: 0.97, for: 6ms }
  - { at: 1385ms, clock: business-1, rate: 0.8922, for: 21ms }
  - { at: 1424ms, transfer: validator-4 }
  - { at: 1612ms, transfer: validator-6 }
  - { at: 1644ms, transfer: validator-3 }
  - { at: 1717ms, transfer: validator-5 }
  - { at: 1902ms, duplicate: business-container-2, share: 0.44, delay: 3ms, for: 1ms }
  - { at: 1911ms, transfer: validator-5 }
