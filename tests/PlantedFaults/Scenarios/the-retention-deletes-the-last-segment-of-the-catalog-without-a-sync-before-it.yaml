schema: aurigraph.sim/1
name: seed-38
seed: 38
application: trial-records
workload:
  records: { existing: 2 }
  accounts: { count: 3000 }
  stages:
    - { rate: 10/s, for: rest }
  transactionSize: 64B
  submitTo: business
simulation:
  changedCalls: 0.05
  detail: full
  segmentSize: 1000B
  irregular: 0.6
  founding: false
  constants:
    - snapshotPartBytes=4099
    - streamPartBytes=1280
    - relayedParts=16
    - archivePartBytes=1280
    - smallBodyBytes=1
    - carriedBodyBytes=192
    - pulledAheadBytes=192
    - pulledBodies=16
    - pendingReferences=16
    - recentTransfers=8
    - outcomePiece=1
    - contracts=1
    - trailEntries=8
    - lookupGroupTransactions=1
    - checkpointEntries=7
    - accountBlocksPerSync=2
    - rowCommitBytes=101
    - logBufferBytes=1009
    - scanBufferBytes=101
    - rewriteBytes=4096
    - spareSegments=2
    - cachedSegments=1
    - singleSyncs=1
    - expiredSegments=2
    - checkpointIntervalMs=200
    - identityIntervalMs=500
    - unreferencedBodyMs=1000
    - catchUpPatienceMs=1000
    - gapPatienceMs=500
    - versionWaitMs=1000
    - stateBufferBytes=20000
  closing: true
execution:
  skippedCalls:
    - { entry: 40, position: 0 }
    - { entry: 36, position: 1 }
    - { entry: 21, position: 0 }
    - { entry: 1, position: 1 }
warmup: 0s
duration: 3000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 9, nodes: 1, cores: 128, memory: 24832MB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 19968MB, storage: { writeBuffers: 3 } }
    - { role: slim, count: 1, nodes: 2, cores: 1, memory: 19968MB, storage: { writeBuffers: 3 } }
network: { nic: 10Gbps, peerBuffer: 100MB }
consensus:
  electionTimeout: 120ms
  leaseReads: true
  diskStallTimeout: 120ms
  heartbeat: 30ms
  maxInflightAppends: 1
  retainedEntries: 1
batching: { maxTransactions: 100000, maxDelay: 2ms }
storage:
  state: memory
  checkpointInterval: 50ms
  nonces: any
  cache: 32MB
  writeBuffer: 4096MB
  writeBuffers: 4
  retention: 200ms
costs: { diskReadIops: 1M/s, diskReadLatency: 40us }
faults: []
safety: { liveness: on }
