schema: aurigraph.sim/1
name: seed-65
seed: 65
warmup: 0s
duration: 3000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 4, memory: 13056MB, storage: { cache: 64MB }, host: host-0 }
    - { role: business, count: 1, nodes: 1, cores: 49, memory: 13056MB, host: host-1 }
    - { role: slim, count: 1, nodes: 1, cores: 128, memory: 13056MB, host: host-2 }
  hosts:
    - { id: host-0, cores: 12, memory: 39168MB, disk: { syncLatency: 100us } }
    - { id: host-1, cores: 50, memory: 13056MB, disk: { queueDepth: 32 } }
    - { id: host-2, cores: 128, memory: 13056MB }
network: { nic: 25Gbps, default: { bandwidth: 1Gbps }, peerBuffer: 64KB }
consensus:
  electionTimeout: { min: 120ms, max: 360ms }
  heartbeat: 40ms
  dissemination: leader
  maxAppendEntries: 5
  maxAppendBytes: 64MB
  retainedEntries: 4
batching: { maxTransactions: 100, maxDelay: 150ms }
storage: { state: memory, checkpointInterval: 30s, nonces: ordered, cache: 2GB, writeBuffer: 4096MB, retention: 30d }
workload:
  accounts: { count: 100, skew: { zipf: 1 } }
  stages:
    - { rate: 50/s, for: rest }
  transactionSize: 250B
  submitTo: business
  client: { failover: true }
node: { applyParallelism: 2 }
simulation:
  detail: full
  segmentSize: 2KB
  irregular: 0.3
  founding: false
  constants:
    - snapshotPartBytes=4099
    - streamPartBytes=750
    - relayedParts=16
    - archivePartBytes=5000
    - smallBodyBytes=500
    - deferredBodyBytes=750
    - carriedBodyBytes=750
    - pulledAheadBytes=750
    - pulledBodies=16
    - pendingReferences=4
    - recentTransfers=2
    - keptOutcomes=5
    - outcomePiece=7
    - contracts=1
    - trailEntries=32
    - lookupGroupTransactions=3
    - checkpointEntries=1
    - accountBlockWords=64
    - accountBlocksPerSync=1
    - rowCommitBytes=101
    - logBufferBytes=1009
    - scanBufferBytes=1009
    - rewriteBytes=4096
    - spareSegments=1
    - cachedSegments=2
    - singleSyncs=2
    - expiredSegments=1
    - checkpointIntervalMs=50
    - identityIntervalMs=50
    - unreferencedBodyMs=100
    - catchUpPatienceMs=1000
    - gapPatienceMs=500
    - versionWaitMs=100
  closing: true
runtime: { startup: 10ms }
safety: { liveness: on }
faults:
  - { at: 780ms, crash: validator-2, restartAfter: 10ms }
  - { at: 930ms, crash: slim-1, restartAfter: 10ms }
  - { at: 1080ms, crash: business-1, restartAfter: 1ms }
  - { at: 1230ms, crash: validator-3, restartAfter: 1ms }
  - { at: 1380ms, crash: validator-1, restartAfter: 1ms }
  - { at: 2286ms, crash: slim-1, restartAfter: 1ms, disk: unsynced, repair: segment }
  - { at: 2580ms, crash: slim-1, restartAfter: 200ms, disk: unsynced, repair: catalog }
  - { at: 1941ms, isolate: leader, for: 480ms }
  - { at: 145ms, isolate: leader, for: 240ms }
  - { at: 821ms, crash: validator-1, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 741ms, stall: validator-3, for: 250ms }
  - { at: 821ms, crash: validator-3, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 2467ms, isolate: leader, for: 480ms }
  - { at: 399ms, isolate: business-1, for: 2100ms }
  - { at: 7ms, stall: validator-2, for: 5ms }
  - { at: 668ms, diskError: business-container-1, requests: writes, for: 126ms }
  - { at: 1015ms, reset: { from: slim-1, to: validator-2 } }
  - { at: 1661ms, reset: { from: business-1, to: validator-2 } }
  - { at: 1683ms, reset: { from: business-1, to: validator-3 } }
  - { at: 2376ms, stall: validator-2, for: 7ms }
  - { at: 2921ms, diskError: validator-1, requests: writes, for: 30ms }
