schema: aurigraph.sim/1
name: seed-9401906
seed: 9401906
warmup: 0s
duration: 2000ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 9, nodes: 1, cores: 2, memory: 16000MB, storage: { writeBuffers: 1 }, host: host-0 }
    - { role: business, count: 1, nodes: 2, cores: 2, memory: 1024MB, storage: { cache: 8MB, writeBuffer: 1MB }, node: { threads: 2 }, disk: { size: 269MB }, host: host-1, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 1, cores: 2, memory: 512MB, storage: { cache: 64MB, writeBuffer: 1MB, writeBuffers: 1 }, node: { threads: 64 }, disk: { size: 202MB }, host: host-2 }
  quotaPeriod: 10ms
  hosts:
    - { id: host-0, cores: 18, memory: 144000MB, smtYield: 0.6, nic: 1Gbps, disk: { queueDepth: 32, size: 1208MB } }
    - { id: host-1, cores: 2, memory: 1024MB, disk: { bandwidth: 8GB/s, readIops: 60K/s, size: 269MB } }
    - { id: host-2, cores: 2, memory: 512MB, disk: { syncLatency: 2ms, queueDepth: 80, size: 202MB } }
network: { nic: 1Gbps, local: { bandwidth: unlimited }, default: { bandwidth: 10Gbps }, window: 256KB }
consensus:
  electionTimeout: 50ms
  preVote: false
  leaseReads: true
  clockDrift: 0
  diskStallTimeout: 50ms
  heartbeat: 16ms
  maxInflightAppends: 2
  maxAppendEntries: 5
  maxUncommittedBytes: 280000B
  appendDelay: 5ms
  retainedEntries: 1
batching: { maxTransactions: 5, maxDelay: 1ms, maxBytes: 7000B }
crypto: { scheme: none }
storage: { nonces: any, engine: memory, cache: 64MB, writeBuffer: 16MB, writeBuffers: 4, retention: 30d }
workload:
  accounts: { count: 10, skew: { zipf: 2 }, existing: 0 }
  stages:
    - { rampTo: 40/s, over: 500ms }
    - { rate: 20/s, for: rest }
  transactionSize: 2000B
  submitTo: leader
  client: { protocol: http, failover: true }
  retry: { after: 200ms, max: 1, timeout: 1s }
node: { threads: 1, applyParallelism: 16, threadStack: 96KB }
runtime: { base: 150MB }
machine: { coreSpeed: 4, cryptoSpeed: 4 }
costs: { diskSyncLatency: 5ms, diskBandwidth: 500MB/s, diskQueueDepth: 32 }
simulation:
  detail: full
  segmentSize: 8KB
  founding: false
  constants:
    - snapshotPartBytes=1021
    - streamPartBytes=6000
    - archivePartBytes=40000
    - smallBodyBytes=1
    - deferredBodyBytes=1
    - carriedBodyBytes=40000
    - pulledAheadBytes=1
    - pulledBodies=4
    - pendingReferences=16
    - recentTransfers=8
    - keptOutcomes=5
    - outcomePiece=7
    - contracts=1
    - trailEntries=8
    - lookupGroupTransactions=3
    - checkpointEntries=7
    - accountBlockWords=64
    - rowCommitBytes=1009
    - logBlockBytes=8
    - logBufferBytes=101
    - scanBufferBytes=101
    - rewriteBytes=8192
    - spareSegments=2
    - cachedSegments=2
    - singleSyncs=1
    - expiredSegments=1
    - checkpointIntervalMs=50
    - identityIntervalMs=500
    - catchUpPatienceMs=1000
    - gapPatienceMs=500
    - versionWaitMs=100
    - stateBufferBytes=2000
    - streamWindowBytes=210000
  closing: true
faults: []
safety: { liveness: on }
