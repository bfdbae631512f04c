schema: aurigraph.sim/1
name: seed-132003
seed: 132003
application: trial-records
workload:
  records: { existing: 10 }
  accounts: { count: 10, existing: 0.5 }
  stages:
    - { rate: 400/s, for: rest }
  transactionSize: 32B
  submitTo: leader
  client: { protocol: http, failover: true }
  retry: { after: 10ms, max: 1 }
  operations: { model: register, clients: 3, think: 100ms, timeout: 400ms }
simulation:
  changedCalls: 0
  detail: full
  segmentSize: 8KB
  irregular: 0.1
  founding: false
  constants:
    - snapshotPartBytes=251
    - streamPartBytes=640
    - relayedParts=4
    - archivePartBytes=640
    - smallBodyBytes=1
    - carriedBodyBytes=1
    - pulledAheadBytes=96
    - pulledBodies=16
    - recentTransfers=2
    - keptOutcomes=5
    - outcomePiece=1
    - contracts=2
    - trailEntries=32
    - lookupGroupTransactions=7
    - checkpointEntries=3
    - accountBlockWords=64
    - rowCommitBytes=37
    - logBufferBytes=1009
    - scanBufferBytes=37
    - rewriteBytes=8192
    - spareSegments=2
    - cachedSegments=1
    - singleSyncs=2
    - checkpointIntervalMs=50
    - identityIntervalMs=200
    - catchUpPatienceMs=100
    - versionWaitMs=100
    - stateBufferBytes=20000
    - streamWindowBytes=2640
  closing: true
execution: { skippedCalls: [{ entry: 14, position: 0 }] }
warmup: 0s
duration: 1600ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 3, cores: 0.5, memory: 768MB, storage: { cache: 8MB }, node: { threads: 64 } }
    - { role: business, count: 3, nodes: 1, cores: 2, memory: 512MB }
  process: node
network:
  nic: 25Gbps
  local: { bandwidth: unlimited }
  default: { bandwidth: 1Gbps }
  chunk: 1KB
  peerBuffer: 1MB
  messageBatching: { maxDelay: 200us, maxMessages: 2 }
consensus:
  electionTimeout: 120ms
  heartbeatJitter: 5ms
  preVote: false
  leaseReads: true
  clockDrift: 0.2
  heartbeat: 30ms
  maxInflightAppends: 2
  maxAppendEntries: 2
  maxAppendBytes: 1KB
  maxUncommittedBytes: 5GB
  promotionLag: 1
batching: { maxTransactions: 5, maxDelay: 20ms, maxBytes: 5032B, window: 50320B }
mempool: { maxBytes: 50320B, maxTransactions: 200 }
storage:
  nonces: any
  engine: rocksdb
  cache: 64MB
  writeBuffer: 32MB
  compression: none
  bloomFilterBits: 0
  writeAmplification: 1
node: { threads: 4, applyParallelism: 16 }
runtime: { start: cold }
machine: { coreSpeed: 0.5 }
costs: { diskBandwidth: 8GB/s, diskReadIops: 60K/s, diskQueueDepth: 32 }
faults: []
safety: { liveness: on }
