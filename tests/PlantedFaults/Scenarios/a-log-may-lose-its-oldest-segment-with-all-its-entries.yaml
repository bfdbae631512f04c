schema: aurigraph.sim/1
name: seed-71444
seed: 71444
application: trial-tokens
simulation:
  changedCalls: 0
  detail: full
  segmentSize: 2640B
  irregular: 0.3
  founding: true
  constants:
    - snapshotPartBytes=4099
    - streamPartBytes=192
    - relayedParts=16
    - archivePartBytes=1280
    - smallBodyBytes=1
    - deferredBodyBytes=1
    - carriedBodyBytes=1
    - pulledAheadBytes=192
    - pulledBodies=4
    - pendingReferences=4
    - keptOutcomes=5
    - outcomePiece=7
    - trailEntries=8
    - lookupGroupTransactions=1
    - checkpointEntries=1
    - accountBlockWords=192
    - accountBlocksPerSync=2
    - rowCommitBytes=1009
    - logBlockBytes=512
    - logBufferBytes=1009
    - scanBufferBytes=1009
    - rewriteBytes=8192
    - spareSegments=2
    - cachedSegments=2
    - singleSyncs=2
    - expiredSegments=1
    - checkpointIntervalMs=50
    - identityIntervalMs=500
    - unreferencedBodyMs=100
    - catchUpPatienceMs=100
    - versionWaitMs=100
    - stateBufferBytes=20000
    - streamWindowBytes=3280
  closing: true
execution:
  earlierVersions:
    - { version: 1, lastEntry: 28 }
  skippedCalls:
    - { entry: 21, position: 1 }
    - { entry: 22, position: 0 }
    - { entry: 10, position: 1 }
    - { entry: 12, position: 0 }
warmup: 0s
duration: 1600ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 2, memory: 512MB }
    - { role: business, count: 1, nodes: 1, cores: 4, memory: 1024MB, storage: { writeBuffer: 1MB }, node: { threads: 2 } }
    - { role: slim, count: 4, nodes: 1, cores: 0.5, memory: 512MB, storage: { writeBuffer: 1MB } }
  process: node
network: { nic: 1Gbps }
consensus:
  electionTimeout: { min: 120ms, max: 360ms }
  clockDrift: 0
  heartbeat: 30ms
  dissemination: leader
  maxUncommittedBytes: 202560B
  retainedEntries: 4
batching: { maxTransactions: 20, maxDelay: 5ms }
observers: { dissemination: tree, fanOut: 2 }
storage: { state: memory, nonces: any, cache: 2GB, writeBuffer: 16MB, writeBuffers: 1, retention: 30d }
workload:
  accounts: { count: 10 }
  stages:
    - { rampTo: 200/s, over: 400ms }
    - { rate: 100/s, for: rest }
  transactionSize: 64B
  submitTo: leader
runtime: { base: 150MB }
node: { threadStack: 96KB }
machine: { cryptoSpeed: 4 }
costs: { diskBandwidth: 500MB/s, applyPerTransaction: 2000us }
faults:
  - { at: 354ms, slow: follower, cpu: 0.01, for: 14s }
safety: { liveness: on }
