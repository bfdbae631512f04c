schema: aurigraph.sim/1
name: seed-10
seed: 10
application: trial-records
workload:
  records: { existing: 10 }
  accounts: { count: 10, skew: { zipf: 2 } }
  stages:
    - { rate: 100/s, for: 800ms }
    - { rate: 0/s, for: rest }
  transactionSize: 32B
  submitTo: slim
  client: { failover: false }
  retry: { after: 200ms, max: 2 }
  operations: { model: key-value, keys: 1, clients: 5, think: 100ms }
simulation:
  changedCalls: 0
  detail: full
  segmentSize: 8KB
  irregular: 0.3
  founding: false
  constants:
    - snapshotPartBytes=251
    - streamPartBytes=640
    - archivePartBytes=96
    - smallBodyBytes=1
    - deferredBodyBytes=96
    - carriedBodyBytes=640
    - pulledAheadBytes=640
    - pulledBodies=16
    - pendingReferences=4
    - recentTransfers=8
    - keptOutcomes=50
    - outcomePiece=7
    - contracts=1
    - trailEntries=32
    - lookupGroupTransactions=1
    - accountBlockWords=64
    - accountBlocksPerSync=2
    - rowCommitBytes=1009
    - logBlockBytes=512
    - logBufferBytes=1009
    - scanBufferBytes=1009
    - rewriteBytes=4096
    - spareSegments=1
    - cachedSegments=2
    - singleSyncs=2
    - expiredSegments=1
    - checkpointIntervalMs=50
    - identityIntervalMs=500
    - unreferencedBodyMs=1000
    - catchUpPatienceMs=100
    - gapPatienceMs=500
    - versionWaitMs=1000
    - stateBufferBytes=2000
    - streamWindowBytes=2640
  closing: true
execution: { skippedCalls: [{ entry: 40, position: 0 }] }
warmup: 0s
duration: 1600ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 4, memory: 16000MB, storage: { cache: 8MB, writeBuffer: 1MB, writeBuffers: 3 }, node: { threads: 64 } }
    - { role: business, count: 3, nodes: 1, cores: 4, memory: 16000MB, storage: { writeBuffers: 3 } }
    - { role: slim, count: 2, nodes: 1, cores: 2, memory: 512MB, storage: { cache: 8MB }, disk: { size: 237MB } }
  process: node
network: { nic: 25Gbps }
consensus:
  electionTimeout: { min: 50ms, max: 150ms }
  heartbeat: 12ms
  maxAppendBytes: 64MB
  maxUncommittedBytes: 5GB
batching: { policy: waiting, underWay: 1, maxTransactions: 100, maxDelay: 150ms }
crypto: { scheme: ml-dsa-65 }
mempool: { maxBytes: 50320B }
storage:
  state: memory
  nonces: any
  cache: 2GB
  writeBuffer: 16MB
  compression: none
  bloomFilterBits: 0
  writeAmplification: 30
node: { threads: 4 }
faults: []
safety: { liveness: on }
