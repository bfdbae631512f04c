schema: aurigraph.sim/1
name: seed-29
seed: 29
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
workload:
  accounts: { count: 10 }
  stages:
    - { rate: 20/s, for: rest }
  transactionSize: 250B
  submitTo: business
  client: { latency: 1ms, protocol: http }
node: { threads: 4 }
runtime: { start: cold, pauses: { every: 1s, length: 75ms } }
machine: { coreSpeed: 4 }
costs: { diskSyncLatency: 5ms, diskBandwidth: 500MB/s, diskReadIops: 60K/s }
simulation:
  detail: full
  segmentSize: 1000B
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
safety: { liveness: on }
faults:
  - { at: 434ms, crash: validator-5, restartAfter: 30ms }
  - { at: 559ms, crash: business-1, restartAfter: 30ms }
  - { at: 684ms, crash: validator-4, restartAfter: 1ms }
  - { at: 809ms, crash: validator-2, restartAfter: 10ms }
  - { at: 934ms, crash: validator-1, restartAfter: 30ms }
  - { at: 1059ms, crash: validator-3, restartAfter: 1ms }
  - { at: 1306ms, crash: business-1, restartAfter: 200ms, disk: kept, repair: log }
  - { at: 1828ms, crash: business-1, restartAfter: 1ms, disk: kept, repair: log }
  - { at: 2689ms, crash: business-1, restartAfter: 1ms, disk: unsynced, repair: identity }
  - { at: 2057ms, crash: business-1, restartAfter: 30ms, disk: kept, repair: identity }
  - { at: 1238ms, crash: validator-1, restartAfter: 200ms, disk: kept, repair: state }
  - { at: 851ms, crash: business-1, restartAfter: 1ms }
  - { at: 1414ms, crash: business-1, restartAfter: 30ms, disk: kept, repair: outdated }
  - { at: 1515ms, isolate: leader, for: 600ms }
  - { at: 943ms, stall: validator-1, for: 80ms }
  - { at: 1023ms, crash: validator-1, restartAfter: 10ms, crashes: 2, disk: kept }
  - { at: 943ms, stall: validator-3, for: 80ms }
  - { at: 1023ms, crash: validator-3, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 1023ms, crash: validator-4, restartAfter: 1ms, crashes: 2, disk: kept }
  - { at: 1023ms, crash: validator-5, restartAfter: 60ms, crashes: 2, disk: kept }
  - { at: 1023ms, crash: business-1, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 400ms, stall: validator-1, for: 100ms }
  - { at: 499ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 530ms, stall: validator-2, for: 100ms }
  - { at: 629ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 660ms, stall: validator-3, for: 100ms }
  - { at: 759ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 790ms, stall: validator-4, for: 100ms }
  - { at: 889ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 920ms, stall: validator-5, for: 100ms }
  - { at: 1019ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 1050ms, stall: validator-1, for: 100ms }
  - { at: 1149ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 1180ms, stall: validator-2, for: 100ms }
  - { at: 1279ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1310ms, stall: validator-3, for: 100ms }
  - { at: 1409ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 1440ms, stall: validator-4, for: 100ms }
  - { at: 1539ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 1570ms, stall: validator-5, for: 100ms }
  - { at: 1669ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 1700ms, stall: validator-1, for: 100ms }
  - { at: 1799ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 1830ms, stall: validator-2, for: 100ms }
  - { at: 1929ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1960ms, stall: validator-3, for: 100ms }
  - { at: 2059ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 2090ms, stall: validator-4, for: 100ms }
  - { at: 2189ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 2220ms, stall: validator-5, for: 100ms }
  - { at: 2319ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 2350ms, stall: validator-1, for: 100ms }
  - { at: 2449ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 2480ms, stall: validator-2, for: 100ms }
  - { at: 2579ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 2610ms, stall: validator-3, for: 100ms }
  - { at: 2709ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 2740ms, stall: validator-4, for: 100ms }
  - { at: 2839ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 2870ms, stall: validator-5, for: 100ms }
  - { at: 2969ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 1598ms, clock: business-1, behind: 400d, for: 1402ms }
  - { at: 635ms, partition: [[validator-4], [rest]], oneWay: true, for: 43ms }
  - { at: 782ms, slow: validator-4, disk: 0.24, for: 767ms }
  - { at: 1046ms, isolate: leader, direction: outbound, for: 56ms }
  - { at: 1126ms, partition: [[business-1], [rest]], for: 85ms }
  - { at: 1788ms, slow: validator-5, cpu: 0.96, disk: 0.19, for: 142ms }
  - { at: 1.8s, partition: [[validator-4], [rest]], for: 78ms }
  - { at: 1939ms, isolate: leader, direction: inbound, for: 481ms }
  - { at: 2036ms, isolate: validator-2, direction: inbound, for: 804ms }
  - { at: 2181ms, partition: [[validator-1, validator-2, validator-5], [rest]], oneWay: true, for: 31ms }
  - { at: 2288ms, partition: [[validator-5], [rest]], for: 57ms }
  - { at: 2345ms, partition: [[validator-1], [rest]], for: 27ms }
  - { at: 2786ms, partition: [[validator-1], [rest]], for: 7ms }
