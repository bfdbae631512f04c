schema: aurigraph.sim/1
name: seed-20038
seed: 20038
warmup: 0s
duration: 2000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 3072MB, storage: { writeBuffers: 3 } }
    - { role: business, count: 3, nodes: 1, cores: 2, memory: 3072MB, storage: { writeBuffers: 3 }, node: { threads: 64 } }
    - { role: slim, count: 7, nodes: 1, cores: 49, memory: 3072MB, storage: { writeBuffer: 1MB } }
  onMemoryLimit: reject
network: { nic: 100Gbps, local: { latency: 1us }, default: { bandwidth: 10Gbps }, chunk: 16KB, window: 256KB }
consensus: { electionTimeout: 300ms, preVote: false, diskStallTimeout: 300ms, heartbeat: 100ms, snapshotRate: 2GB }
batching: { policy: waiting, underWay: 1, maxTransactions: 20, maxDelay: 30ms, window: 24000B }
mempool: { maxBytes: 70000B }
observers: { dissemination: tree, fanOut: 2 }
storage: { nonces: any, cache: 2GB, writeBuffer: 256KB, accountSize: 42B, retention: 200ms }
workload:
  accounts: { count: 3000 }
  stages:
    - { rate: 50/s, for: rest }
  transactionSize: 2000B
  submitTo: validator
  mix:
    - { name: kind-1, share: 0.25, size: 88B, cpu: 200us, reads: 3, writes: 1 }
    - { name: kind-2, share: 0.25 }
    - { name: kind-3, share: 0.25, size: 3000B, cpu: 200us, reads: 1, writes: 1, hot: { accounts: 3, share: 0.7 } }
    - { name: kind-4, share: 0.25, size: 250B, cpu: 200us, reads: 0, writes: 2, hot: { accounts: 3, share: 0.7 } }
crypto: { verify: every-validator }
runtime: { startup: 10ms, pauses: { every: 1s, length: 75ms } }
simulation:
  detail: full
  segmentSize: 8KB
  irregular: 0.1
  founding: false
  constants:
    - snapshotPartBytes=1021
    - streamPartBytes=40000
    - relayedParts=16
    - archivePartBytes=6000
    - smallBodyBytes=4000
    - deferredBodyBytes=6000
    - carriedBodyBytes=40000
    - pulledAheadBytes=40000
    - pendingReferences=4
    - recentTransfers=8
    - keptOutcomes=50
    - outcomePiece=3
    - contracts=2
    - trailEntries=32
    - lookupGroupTransactions=3
    - accountBlockWords=64
    - accountBlocksPerSync=2
    - rowCommitBytes=101
    - logBlockBytes=512
    - logBufferBytes=37
    - scanBufferBytes=101
    - rewriteBytes=4096
    - spareSegments=1
    - cachedSegments=1
    - expiredSegments=1
    - checkpointIntervalMs=50
    - identityIntervalMs=50
    - unreferencedBodyMs=100
    - catchUpPatienceMs=100
    - gapPatienceMs=500
    - versionWaitMs=100
  closing: true
node: { applyParallelism: 3 }
safety: { liveness: on }
faults:
  - { at: 785ms, crash: slim-3, restartAfter: 200ms, disk: unsynced, repair: catalog }
  - { at: 1222ms, crash: slim-3, restartAfter: 200ms, disk: kept, repair: segment }
  - { at: 1682ms, crash: slim-1, restartAfter: 30ms, disk: kept, repair: segment }
  - { at: 1880ms, crash: slim-2, restartAfter: 30ms, disk: unsynced, repair: foreign }
  - { at: 980ms, crash: slim-3, restartAfter: 200ms, disk: unsynced, repair: log }
  - { at: 814ms, crash: validator-1, restartAfter: 30ms, disk: unsynced, repair: settings }
  - { at: 453ms, crash: validator-2, restartAfter: 30666ms }
  - { at: 1119ms, crash: validator-3, restartAfter: 60000ms }
  - { at: 786ms, partition: [[validator-3], [business-1, business-2, business-3]], for: 666ms }
  - { at: 845ms, stall: business-1, for: 30ms }
  - { at: 874ms, crash: business-1, restartAfter: 30ms, crashes: 1, disk: restored }
  - { at: 910ms, crash: business-1, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 945ms, diskError: business-1, requests: syncs, for: 30ms }
  - { at: 980ms, clock: business-1, ahead: 31d, for: 50ms }
  - { at: 981ms, clock: business-1, ahead: 1d, for: 1000ms }
  - { at: 1081ms, crash: business-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 527ms, clock: slim-1, ahead: 2s, for: 1473ms }
  - { at: 527ms, clock: slim-2, ahead: 2s, for: 1473ms }
  - { at: 527ms, clock: business-1, ahead: 2s, for: 1473ms }
  - { at: 14ms, slow: leader, cpu: 0.86, for: 10ms }
  - { at: 160ms, duplicate: validator-2, delay: 10ms, for: 6ms }
  - { at: 361ms, duplicate: validator-2, share: 0.92, delay: 9ms, for: 4ms }
  - { at: 416ms, slow: validator-1, disk: 0.28, for: 265ms }
  - { at: 538ms, slow: leader, cpu: 0.07, for: 39ms }
  - { at: 578ms, diskError: validator-1, requests: syncs, for: 102ms }
  - { at: 948ms, diskError: slim-7, requests: writes, for: 6ms }
  - { at: 1033ms, duplicate: slim-container-1, delay: 18ms, for: 5ms }
  - { at: 1311ms, slow: slim-3, cpu: 0.36, disk: 0.54, for: 4ms }
  - { at: 1393ms, slow: validator-2, cpu: 0.67, disk: 0.95, for: 278ms }
  - { at: 1486ms, slow: validator-1, cpu: 0.44, for: 10ms }
  - { at: 1548ms, slow: validator-1, cpu: 0.61, disk: 0.5, for: 3ms }
  - { at: 1612ms, duplicate: validator-2, share: 0.94, delay: 167ms, for: 5ms }
  - { at: 1.62s, diskError: business-2, requests: reads, for: 7ms }
  - { at: 1908ms, pause: leader, for: 10ms }
  - { at: 1922ms, reset: { from: slim-2, to: slim-5 } }
