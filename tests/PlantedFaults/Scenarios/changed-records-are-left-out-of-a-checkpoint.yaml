schema: aurigraph.sim/1
name: seed-1
seed: 1
application: trial-records
workload:
  records: { existing: 10 }
  accounts: { count: 10, skew: { zipf: 2 } }
  stages:
    - { rate: 100/s, for: rest }
  transactionSize: 64B
  submitTo: business
  client: { failover: true }
  arrival: { closed: { clients: 50, think: 30ms, timeout: 1000ms } }
  operations: { model: register, clients: 3, think: 50ms }
simulation:
  changedCalls: 0.05
  detail: full
  segmentSize: 1KB
  irregular: 0.3
  founding: false
  constants:
    - snapshotPartBytes=4099
    - streamPartBytes=192
    - relayedParts=4
    - archivePartBytes=1280
    - smallBodyBytes=1
    - carriedBodyBytes=1
    - pulledAheadBytes=1
    - pulledBodies=4
    - recentTransfers=2
    - keptOutcomes=5
    - contracts=1
    - trailEntries=32
    - lookupGroupTransactions=7
    - rowCommitBytes=101
    - logBlockBytes=512
    - logBufferBytes=37
    - scanBufferBytes=37
    - rewriteBytes=4096
    - spareSegments=1
    - cachedSegments=2
    - singleSyncs=1
    - expiredSegments=1
    - checkpointIntervalMs=50
    - identityIntervalMs=200
    - unreferencedBodyMs=1000
    - catchUpPatienceMs=1000
    - gapPatienceMs=500
    - versionWaitMs=100
    - stateBufferBytes=20000
    - streamWindowBytes=16400
  closing: true
execution: { skippedCalls: [] }
warmup: 0s
duration: 3000ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 13056MB, storage: { cache: 64MB } }
    - { role: business, count: 3, nodes: 1, cores: 2, memory: 512MB, storage: { writeBuffer: 32MB } }
    - { role: slim, count: 2, nodes: 1, cores: 128, memory: 13056MB }
network: { nic: 25Gbps, local: { latency: 1us } }
consensus:
  electionTimeout: { min: 50ms, max: 150ms }
  preVote: false
  leaseReads: true
  diskStallTimeout: 50ms
  heartbeat: 12ms
  maxInflightAppends: 8
  maxAppendEntries: 20
  maxUncommittedBytes: 5GB
  snapshotRate: 200KB
batching: { policy: waiting, underWay: 1, maxTransactions: 1, maxDelay: 2ms }
storage: { nonces: any, cache: 32MB, writeBuffer: 4096MB, retention: 30d }
crypto: { verify: every-container }
costs: { diskReadIops: 1M/s }
runtime: { startup: 3ms }
safety: { liveness: on }
faults:
  - { at: 2706ms, crash: slim-1, restartAfter: 1ms, disk: kept, repair: catalog }
  - { at: 2690ms, crash: validator-2, restartAfter: 200ms, disk: unsynced, repair: state }
  - { at: 710ms, crash: business-3, restartAfter: 1ms, repair: results }
  - { at: 1339ms, diskError: validator-1, requests: syncs, for: 80ms }
  - { at: 1449ms, crash: validator-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 240ms, stall: validator-1, for: 30ms }
  - { at: 269ms, crash: validator-1, restartAfter: 5ms, crashes: 1, disk: restored }
  - { at: 240ms, stall: validator-2, for: 30ms }
  - { at: 269ms, crash: validator-2, restartAfter: 5ms, crashes: 1, disk: restored }
  - { at: 240ms, stall: validator-3, for: 30ms }
  - { at: 269ms, crash: validator-3, restartAfter: 5ms, crashes: 1, disk: restored }
  - { at: 240ms, stall: business-1, for: 30ms }
  - { at: 269ms, crash: business-1, restartAfter: 5ms, crashes: 1, disk: restored }
  - { at: 240ms, stall: slim-1, for: 30ms }
  - { at: 269ms, crash: slim-1, restartAfter: 5ms, crashes: 1, disk: restored }
  - { at: 240ms, stall: slim-2, for: 30ms }
  - { at: 269ms, crash: slim-2, restartAfter: 5ms, crashes: 1, disk: restored }
  - { at: 276ms, clock: validator-1, ahead: 2s, for: 50ms }
  - { at: 276ms, clock: validator-2, ahead: 2s, for: 50ms }
  - { at: 276ms, clock: validator-3, ahead: 2s, for: 50ms }
  - { at: 276ms, clock: business-1, ahead: 2s, for: 50ms }
  - { at: 276ms, clock: slim-1, ahead: 2s, for: 50ms }
  - { at: 276ms, clock: slim-2, ahead: 2s, for: 50ms }
  - { at: 277ms, stall: validator-1, for: 30ms }
  - { at: 306ms, crash: validator-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 277ms, stall: validator-2, for: 30ms }
  - { at: 306ms, crash: validator-2, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 277ms, stall: validator-3, for: 30ms }
  - { at: 306ms, crash: validator-3, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 277ms, stall: business-1, for: 30ms }
  - { at: 306ms, crash: business-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 277ms, stall: slim-1, for: 30ms }
  - { at: 306ms, crash: slim-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 277ms, stall: slim-2, for: 30ms }
  - { at: 306ms, crash: slim-2, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 1ms, clock: slim-1, behind: 400d, for: 1190ms }
  - { at: 1ms, clock: slim-2, behind: 400d, for: 1190ms }
  - { at: 1ms, clock: business-1, behind: 400d, for: 1190ms }
  - { at: 56ms, diskError: slim-container-1, requests: syncs, for: 4ms }
  - { at: 103ms, memory: slim-container-1, take: 595MB, for: 3ms }
  - { at: 180ms, duplicate: slim-2, share: 0.39, delay: 34ms, for: 18ms }
  - { at: 381ms, transfer: validator-1 }
  - { at: 389ms, transfer: validator-2 }
  - { at: 421ms, transfer: validator-2 }
  - { at: 428ms, isolate: business-container-1, direction: both, for: 18ms }
  - { at: 432ms, transfer: validator-2 }
  - { at: 492ms, pause: business-3, for: 18ms }
  - { at: 557ms, reset: { from: slim-2, to: validator-1 } }
  - { at: 565ms, pause: slim-1, for: 83ms }
  - { at: 630ms, transfer: validator-3 }
  - { at: 675ms, transfer: validator-1 }
  - { at: 734ms, transfer: validator-1 }
  - { at: 769ms, duplicate: slim-1, delay: 1ms, for: 4ms }
  - { at: 824ms, transfer: validator-2 }
  - { at: 957ms, pause: slim-2, for: 12ms }
  - { at: 989ms, reset: { from: business-3, to: validator-1 } }
  - { at: 1102ms, transfer: validator-1 }
  - { at: 1154ms, diskError: validator-container-1, requests: reads, for: 23ms }
  - { at: 1183ms, transfer: validator-2 }
  - { at: 1213ms, memory: slim-container-2, take: 25MB, for: 8ms }
  - { at: 1214ms, partition: [[slim-2], [rest]], for: 98ms }
  - { at: 1248ms, partition: [[validator-2, validator-3, business-1, business-2, slim-1], [rest]], for: 12ms }
  - { at: 1283ms, transfer: validator-1 }
  - { at: 1404ms, reset: { from: slim-1, to: validator-1 } }
  - { at: 1457ms, memory: validator-1, take: 1MB, for: 8ms }
  - { at: 1471ms, partition: [[slim-2], [rest]], for: 5ms }
  - { at: 1565ms, crash: validator-1, restartAfter: 47ms, disk: torn }
  - { at: 1602ms, isolate: validator-1, direction: both, for: 1ms }
  - { at: 1626ms, partition: [[slim-2], [rest]], oneWay: true, for: 2ms }
  - { at: 1629ms, duplicate: business-container-1, share: 0.25, delay: 2ms, for: 2ms }
  - { at: 1675ms, duplicate: slim-2, delay: 22ms, for: 1ms }
  - { at: 1717ms, partition: [[business-1], [rest]], for: 1ms }
  - { at: 1733ms, stall: validator-1, for: 2ms }
  - { at: 1824ms, reset: { from: slim-2, to: validator-1 } }
  - { at: 1.87s, stall: validator-1, for: 33ms }
  - { at: 1941ms, pause: business-3, for: 33ms }
  - { at: 1956ms, pause: business-1, for: 13ms }
  - { at: 2074ms, partition: [[business-3], [rest]], for: 2ms }
  - { at: 2.08s, transfer: validator-1 }
  - { at: 2129ms, transfer: validator-2 }
  - { at: 2162ms, pause: slim-1, for: 2ms }
  - { at: 2183ms, transfer: validator-1 }
  - { at: 2208ms, transfer: validator-3 }
  - { at: 2.3s, isolate: business-1, direction: inbound, for: 7ms }
  - { at: 2302ms, transfer: validator-2 }
  - { at: 2416ms, stall: business-container-2, for: 1ms }
  - { at: 2442ms, diskError: business-3, requests: writes, for: 23ms }
  - { at: 2.46s, transfer: validator-1 }
  - { at: 2501ms, pause: slim-1, for: 67ms }
  - { at: 2504ms, isolate: slim-1, direction: both, for: 2ms }
  - { at: 2.55s, reset: { from: slim-2, to: slim-1 } }
  - { at: 2602ms, stall: business-3, for: 75ms }
  - { at: 2654ms, reset: { from: business-3, to: validator-3 } }
  - { at: 2679ms, diskError: slim-2, requests: syncs, for: 85ms }
  - { at: 2724ms, stall: slim-container-2, for: 1ms }
  - { at: 2748ms, pause: business-3, for: 29ms }
  - { at: 2.76s, pause: validator-2, for: 2ms }
  - { at: 2802ms, isolate: slim-1, direction: inbound, for: 2ms }
  - { at: 2907ms, reset: { from: validator-2, to: slim-1 } }
  - { at: 2928ms, memory: slim-1, take: 236MB, for: 6ms }
  - { at: 2967ms, duplicate: validator-2, delay: 2ms, for: 2ms }
  - { at: 2979ms, isolate: business-container-3, direction: both, for: 1ms }
