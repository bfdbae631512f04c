schema: aurigraph.sim/1
name: seed-29
seed: 29
application: trial-records
workload:
  records: { existing: 10 }
  accounts: { count: 10 }
  stages:
    - { rate: 20/s, for: rest }
  transactionSize: 250B
  submitTo: business
  client: { latency: 1ms, protocol: http }
simulation:
  changedCalls: 0
  detail: full
  segmentSize: 2KB
  irregular: 0.3
  founding: false
  constants:
    - snapshotPartBytes=251
    - streamPartBytes=1
    - relayedParts=16
    - archivePartBytes=1
    - smallBodyBytes=500
    - deferredBodyBytes=750
    - carriedBodyBytes=1
    - pulledAheadBytes=1
    - pendingReferences=4
    - recentTransfers=64
    - outcomePiece=7
    - trailEntries=32
    - lookupGroupTransactions=1
    - checkpointEntries=7
    - accountBlockWords=192
    - accountBlocksPerSync=1
    - rowCommitBytes=37
    - logBlockBytes=512
    - logBufferBytes=1009
    - scanBufferBytes=37
    - rewriteBytes=8192
    - spareSegments=2
    - cachedSegments=2
    - singleSyncs=1
    - expiredSegments=2
    - checkpointIntervalMs=50
    - identityIntervalMs=200
    - unreferencedBodyMs=100
    - catchUpPatienceMs=100
    - gapPatienceMs=500
    - stateBufferBytes=20000
    - streamWindowBytes=7000
  closing: true
execution:
  skippedCalls:
    - { entry: 8, position: 0 }
    - { entry: 34, position: 0 }
    - { entry: 6, position: 0 }
    - { entry: 16, position: 1 }
warmup: 0s
duration: 3000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 4, memory: 512MB, storage: { writeBuffer: 32MB, writeBuffers: 3 }, disk: { size: 231MB } }
    - { role: business, count: 1, nodes: 1, cores: 49, memory: 256MB, storage: { cache: 8MB, writeBuffer: 1MB, writeBuffers: 1 } }
  onMemoryLimit: reject
network:
  nic: 100Gbps
  local: { bandwidth: unlimited }
  default: { bandwidth: 10Gbps, latency: { distribution: uniform, min: 10us, max: 15000us }, loss: 0 }
  peerBuffer: 64KB
  messageBatching: { maxDelay: 2ms, maxMessages: 1000 }
consensus:
  electionTimeout: 300ms
  preVote: false
  clockDrift: 0
  diskStallTimeout: 300ms
  heartbeat: 50ms
  dissemination: leader
  maxUncommittedBytes: 5GB
  retainedEntries: 10
batching: { policy: waiting, underWay: 3, maxTransactions: 5, maxDelay: 30ms, window: 52500B }
mempool: { maxBytes: 52500B, maxTransactions: 200 }
storage:
  state: memory
  nonces: any
  cache: 2GB
  writeBuffer: 256KB
  writeBuffers: 1
  compression: none
  bloomFilterBits: 20
  writeAmplification: 1
node: { threads: 4 }
runtime: { start: cold, pauses: { every: 1s, length: 75ms } }
machine: { coreSpeed: 4 }
costs: { diskSyncLatency: 5ms, diskBandwidth: 500MB/s, diskReadIops: 60K/s, applyPerTransaction: 10000us }
faults:
  - { at: 616ms, slow: follower, cpu: 0.01, for: 14s }
safety: { liveness: on }
