schema: aurigraph.sim/1
name: seed-35
seed: 35
warmup: 0s
duration: 3000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 256MB, disk: { size: 135MB } }
    - { role: business, count: 3, nodes: 1, cores: 2, memory: 256MB, storage: { cache: 8MB, writeBuffer: 32MB } }
    - { role: slim, count: 2, nodes: 1, cores: 2, memory: 512MB, storage: { cache: 64MB, writeBuffer: 1MB } }
  process: node
network: { nic: 1Gbps, compression: { codec: snappy, above: 1B } }
consensus:
  protocol: sequencer
  heartbeat: 30ms
  maxInflightAppends: 8
  maxAppendBytes: 1KB
  maxUncommittedBytes: 20128B
  promotionLag: 10
  snapshotRate: 20MB
batching: { maxTransactions: 5, maxDelay: 30ms }
mempool: { maxTransactions: 200 }
observers: { maxDelay: 1ms }
storage: { nonces: any, cache: 32MB, writeBuffer: 256KB, retention: 1s }
workload:
  accounts: { count: 10 }
  stages:
    - { rate: 50/s, for: 1500ms }
    - { rate: 0/s, for: rest }
  transactionSize: 32B
  submitTo: business
  client: { latency: 1ms }
  arrival: constant
  retry: { after: 10ms, max: 1 }
  operations: { model: key-value, clients: 2, think: 10ms, timeout: 2s }
runtime: { startup: 10ms }
costs: { diskReadIops: 1M/s }
simulation:
  detail: full
  segmentSize: 2KB
  irregular: 0.6
  founding: true
  constants:
    - snapshotPartBytes=1021
    - streamPartBytes=96
    - archivePartBytes=1
    - smallBodyBytes=1
    - deferredBodyBytes=1
    - pulledAheadBytes=1
    - pulledBodies=16
    - pendingReferences=16
    - recentTransfers=8
    - keptOutcomes=5
    - outcomePiece=7
    - contracts=1
    - trailEntries=32
    - lookupGroupTransactions=3
    - checkpointEntries=1
    - accountBlockWords=192
    - accountBlocksPerSync=2
    - rowCommitBytes=1009
    - logBlockBytes=512
    - logBufferBytes=101
    - scanBufferBytes=37
    - rewriteBytes=4096
    - spareSegments=2
    - cachedSegments=2
    - singleSyncs=1
    - expiredSegments=2
    - checkpointIntervalMs=50
    - identityIntervalMs=50
    - unreferencedBodyMs=1000
    - catchUpPatienceMs=100
    - gapPatienceMs=500
    - versionWaitMs=1000
  closing: true
safety: { liveness: on }
faults:
  - { at: 1014ms, clock: slim-1, behind: 1d, for: 1986ms }
  - { at: 1014ms, clock: slim-2, behind: 1d, for: 1986ms }
  - { at: 1014ms, clock: validator-1, behind: 1d, for: 1986ms }
  - { at: 7ms, reset: { from: slim-2, to: business-1 } }
  - { at: 41ms, partition: [[validator-1, business-3], [rest]], for: 6ms }
  - { at: 142ms, transfer: validator-2 }
  - { at: 319ms, reset: { from: slim-2, to: validator-3 } }
  - { at: 365ms, partition: [[validator-3, slim-1], [rest]], oneWay: true, for: 11ms }
  - { at: 494ms, transfer: validator-2 }
  - { at: 993ms, transfer: validator-3 }
  - { at: 1055ms, partition: [[validator-1, validator-3, business-3, slim-2], [rest]], for: 66ms }
  - { at: 1.16s, transfer: validator-2 }
  - { at: 1298ms, duplicate: validator-2, delay: 2ms, for: 2ms }
  - { at: 1498ms, reset: { from: validator-2, to: slim-2 } }
  - { at: 1.69s, duplicate: validator-container-1, share: 0.23, delay: 70ms, for: 34ms }
  - { at: 1.83s, link: { from: business-2, to: business-3 }, latency: 500us, oneWay: true, for: 1ms }
  - { at: 1893ms, reset: { from: validator-3, to: slim-1 } }
  - { at: 2366ms, transfer: validator-3 }
  - { at: 2415ms, slow: validator-2, cpu: 0.26, disk: 0.83, for: 4ms }
  - { at: 2597ms, transfer: validator-3 }
  - { at: 2.92s, reset: { from: business-1, to: business-2 } }
