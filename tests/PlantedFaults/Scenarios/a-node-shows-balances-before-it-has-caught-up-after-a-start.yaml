schema: aurigraph.sim/1
name: seed-20
seed: 20
warmup: 0s
duration: 1600ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 256MB, storage: { writeBuffer: 1MB, writeBuffers: 1 } }
    - { role: business, count: 3, nodes: 1, cores: 4, memory: 16000MB, storage: { cache: 8MB, writeBuffers: 1 } }
  process: node
network: { nic: 10Gbps, window: 256KB }
consensus: { electionTimeout: 300ms, heartbeatJitter: 5ms, leaseReads: true, heartbeat: 50ms, maxAppendBytes: 64MB }
batching: { maxTransactions: 100, maxDelay: 150ms, maxBytes: 15096B }
crypto: { scheme: ml-dsa-44 }
storage: { state: memory, checkpointInterval: 1s, nonces: ordered, cache: 2GB, writeBuffer: 16MB, compression: none }
workload:
  accounts: { count: 600, skew: { zipf: 2 } }
  stages:
    - { rate: 100/s, for: rest }
  transactionSize: 32B
  submitTo: business
  client: { latency: 1ms }
  operations: { model: register, clients: 2, think: 50ms }
  mix:
    - { name: kind-1, share: 1, size: 600B, cpu: 100us, reads: 1, writes: 3, hot: { accounts: 1, share: 0.3 } }
node: { applyParallelism: 1 }
runtime: { pauses: { every: 1s, length: 75ms } }
machine: { coreSpeed: 4 }
costs: { diskSyncLatency: 100us, diskBandwidth: 500MB/s, diskReadIops: 1M/s, diskReadLatency: 40us }
simulation:
  detail: full
  segmentSize: 8KB
  irregular: 0.3
  founding: false
  constants:
    - snapshotPartBytes=251
    - streamPartBytes=640
    - relayedParts=16
    - archivePartBytes=1
    - smallBodyBytes=64
    - deferredBodyBytes=640
    - pendingReferences=16
    - outcomePiece=7
    - contracts=2
    - trailEntries=32
    - lookupGroupTransactions=3
    - checkpointEntries=7
    - logBlockBytes=8
    - scanBufferBytes=1009
    - rewriteBytes=8192
    - cachedSegments=2
    - singleSyncs=1
    - expiredSegments=2
    - checkpointIntervalMs=50
    - identityIntervalMs=50
    - unreferencedBodyMs=1000
    - catchUpPatienceMs=1000
    - gapPatienceMs=500
    - versionWaitMs=1000
  closing: true
safety: { liveness: on }
faults:
  - { at: 833ms, crash: validator-1, restartAfter: 60ms, crashes: 2, disk: kept }
  - { at: 833ms, crash: validator-2, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 833ms, crash: validator-3, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 833ms, crash: business-1, restartAfter: 60ms, crashes: 1, disk: torn }
  - { at: 865ms, crash: validator-1, restartAfter: 10ms, crashes: 2, disk: kept }
  - { at: 865ms, crash: validator-2, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 785ms, stall: validator-3, for: 80ms }
  - { at: 865ms, crash: validator-3, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 785ms, stall: business-1, for: 250ms }
  - { at: 865ms, crash: business-1, restartAfter: 10ms, crashes: 2, disk: torn }
  - { at: 476ms, isolate: leader, for: 600ms }
  - { at: 1ms, clock: validator-1, behind: 400d, for: 537ms }
  - { at: 520ms, diskError: business-1, requests: reads, for: 830ms }
  - { at: 1005ms, pause: validator-1, for: 37ms }
