schema: aurigraph.sim/1
name: seed-10600937
seed: 10600937
warmup: 0s
duration: 3000ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 2, memory: 8448MB, storage: { writeBuffer: 32MB } }
    - { role: business, count: 3, nodes: 1, cores: 2, memory: 1024MB, storage: { writeBuffer: 32MB }, disk: { size: 263MB } }
    - { role: slim, count: 4, nodes: 1, cores: 4, memory: 16000MB, follow: headers, storage: { writeBuffer: 32MB }, disk: { size: 167MB } }
  process: node
network: { nic: 1Gbps, compression: { codec: snappy } }
consensus:
  electionTimeout: 50ms
  checkQuorum: false
  clockDrift: 0
  heartbeat: 12ms
  dissemination: leader
  maxUncommittedBytes: 28000B
  appendDelay: 5ms
batching: { policy: waiting, underWay: 1, maxTransactions: 100000, maxDelay: 5ms, window: 1250MB }
crypto: { scheme: ml-dsa-44 }
mempool: { maxInFlight: 5000000, inFlightScope: leader }
observers: { dissemination: tree, fanOut: 2 }
storage: { nonces: any, cache: 1MB, writeBuffer: 32MB, writeBuffers: 4 }
workload:
  accounts: { count: 600 }
  stages:
    - { rate: 50/s, for: rest }
  transactionSize: 2000B
  submitTo: business
  client: { failover: true }
  operations: { model: key-value, clients: 2, think: 100ms }
  mix:
    - { name: kind-1, share: 0.5, size: 600B, cpu: 200us, reads: 3, writes: 0 }
    - { name: kind-2, share: 0.5 }
node: { applyParallelism: 3 }
costs: { verifyGroupSpeedup: 2, diskBandwidth: 500MB/s, diskQueueDepth: 32 }
simulation:
  detail: full
  segmentSize: 11000B
  damagedBodies: 0.2
  founding: false
  constants:
    - snapshotPartBytes=1021
    - streamPartBytes=6000
    - relayedParts=16
    - archivePartBytes=6000
    - smallBodyBytes=4000
    - deferredBodyBytes=40000
    - carriedBodyBytes=1
    - pulledAheadBytes=40000
    - pulledBodies=16
    - pendingReferences=4
    - recentTransfers=64
    - outcomePiece=3
    - contracts=2
    - trailEntries=32
    - lookupGroupTransactions=1
    - checkpointEntries=7
    - accountBlockWords=192
    - accountBlocksPerSync=2
    - rowCommitBytes=101
    - logBlockBytes=512
    - scanBufferBytes=101
    - rewriteBytes=8192
    - spareSegments=2
    - cachedSegments=2
    - singleSyncs=1
    - expiredSegments=1
    - checkpointIntervalMs=50
    - identityIntervalMs=200
    - unreferencedBodyMs=1000
    - catchUpPatienceMs=100
    - gapPatienceMs=500
    - versionWaitMs=1000
    - stateBufferBytes=2000
  closing: true
safety: { liveness: on }
faults:
  - { at: 1246ms, join: validator-5 }
  - { at: 251ms, crash: business-1, restartAfter: 10ms }
  - { at: 313ms, crash: slim-3, restartAfter: 10ms }
  - { at: 375ms, crash: business-2, restartAfter: 1ms }
  - { at: 437ms, crash: slim-2, restartAfter: 1ms }
  - { at: 499ms, crash: validator-4, restartAfter: 1ms }
  - { at: 561ms, crash: validator-3, restartAfter: 1ms }
  - { at: 623ms, crash: slim-4, restartAfter: 1ms }
  - { at: 685ms, crash: slim-1, restartAfter: 30ms }
  - { at: 747ms, crash: business-3, restartAfter: 30ms }
  - { at: 809ms, crash: validator-5, restartAfter: 10ms }
  - { at: 871ms, crash: validator-2, restartAfter: 30ms }
  - { at: 933ms, crash: validator-1, restartAfter: 30ms }
  - { at: 1085ms, crash: slim-3, restartAfter: 30ms, disk: kept, repair: start }
  - { at: 1185ms, crash: slim-3, restartAfter: 30ms, disk: kept, repair: segment }
  - { at: 2093ms, crash: slim-1, restartAfter: 30ms, disk: kept, repair: catalog }
  - { at: 1625ms, crash: business-1, restartAfter: 30ms, disk: unsynced, repair: protocol }
  - { at: 1236ms, crash: slim-3, restartAfter: 1ms, disk: kept, repair: segment }
  - { at: 2665ms, crash: slim-3, restartAfter: 30ms, disk: kept, repair: segment }
  - { at: 1470ms, diskError: slim-2, requests: syncs, for: 80ms }
  - { at: 1650ms, stall: slim-2, for: 80ms }
  - { at: 1729ms, crash: slim-2, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 1130ms, stall: slim-1, for: 80ms }
  - { at: 1209ms, crash: slim-1, restartAfter: 1ms, crashes: 1, disk: restored }
  - { at: 1216ms, stall: slim-1, for: 30ms }
  - { at: 1245ms, crash: slim-1, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1248ms, diskError: slim-1, requests: writes, for: 80ms }
  - { at: 1249ms, crash: slim-1, restartAfter: 1ms, disk: torn }
  - { at: 1333ms, crash: slim-1, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 1323ms, crash: validator-5, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1329ms, stall: validator-5, for: 80ms }
  - { at: 1408ms, crash: validator-5, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 1444ms, stall: validator-5, for: 80ms }
  - { at: 1523ms, crash: validator-5, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 15ms, slow: slim-container-1, disk: 0.76, for: 1ms }
  - { at: 69ms, slow: business-container-3, cpu: 0.02, for: 2ms }
  - { at: 148ms, isolate: slim-1, direction: outbound, for: 63ms }
  - { at: 213ms, slow: slim-container-4, disk: 0.12, for: 3ms }
  - { at: 214ms, crash: business-2, restartAfter: 6ms, disk: damaged }
  - { at: 240ms, crash: slim-1, restartAfter: 1ms, disk: unsynced }
  - { at: 310ms, stall: business-3, for: 9ms }
  - { at: 311ms, stall: slim-container-2, for: 32ms }
  - { at: 341ms, memory: slim-container-2, take: 6MB, for: 70ms }
  - { at: 423ms, crash: business-3, restartAfter: 2ms, disk: torn }
  - { at: 648ms, diskError: business-1, requests: syncs, for: 82ms }
  - { at: 736ms, isolate: business-1, direction: both, for: 27ms }
  - { at: 891ms, slow: business-3, cpu: 0.74, for: 60ms }
  - { at: 910ms, diskError: slim-1, requests: writes, for: 9ms }
  - { at: 934ms, diskError: slim-3, requests: writes, for: 6ms }
  - { at: 948ms, isolate: slim-3, direction: both, for: 4ms }
  - { at: 951ms, stall: slim-1, for: 5ms }
  - { at: 982ms, crash: slim-3, restartAfter: 23ms, disk: damaged, crashes: 3 }
  - { at: 985ms, crash: business-1, restartAfter: 41ms, disk: restored }
  - { at: 986ms, crash: slim-2, restartAfter: 4ms, disk: restored }
  - { at: 1078ms, crash: business-container-3, restartAfter: 1ms, disk: torn }
  - { at: 1112ms, crash: slim-4, restartAfter: 5ms, disk: torn }
  - { at: 1138ms, isolate: slim-2, direction: outbound, for: 95ms }
  - { at: 1299ms, isolate: slim-container-4, direction: both, for: 36ms }
  - { at: 1317ms, isolate: business-1, direction: outbound, for: 68ms }
  - { at: 1383ms, memory: business-container-1, take: 21MB, for: 1ms }
  - { at: 1394ms, crash: slim-container-4, restartAfter: 5ms, disk: damaged }
  - { at: 1558ms, crash: validator-5, restartAfter: 23ms, disk: damaged }
  - { at: 1568ms, memory: business-1, take: 155MB, for: 27ms }
  - { at: 1581ms, isolate: slim-container-1, direction: both, for: 5ms }
  - { at: 1585ms, isolate: business-1, direction: both, for: 1ms }
  - { at: 1597ms, isolate: slim-container-2, direction: both, for: 1ms }
  - { at: 1605ms, isolate: business-3, direction: inbound, for: 76ms }
  - { at: 1726ms, crash: business-1, restartAfter: 5ms, disk: restored }
  - { at: 1768ms, memory: business-1, take: 881MB, for: 1ms }
  - { at: 1871ms, slow: business-1, disk: 0.2, for: 4ms }
  - { at: 1889ms, diskError: slim-container-1, requests: syncs, for: 3ms }
  - { at: 1.9s, stall: business-1, for: 43ms }
  - { at: 1954ms, stall: slim-1, for: 22ms }
  - { at: 1966ms, diskError: slim-2, requests: reads, for: 1ms }
  - { at: 1987ms, crash: business-container-1, restartAfter: 15ms, disk: wiped }
  - { at: 2036ms, isolate: business-1, direction: both, for: 4ms }
  - { at: 2184ms, diskError: business-3, requests: writes, for: 23ms }
  - { at: 2273ms, slow: business-1, cpu: 0.38, for: 31ms }
  - { at: 2357ms, memory: business-1, take: 1MB, for: 9ms }
  - { at: 2361ms, slow: slim-2, disk: 0.61, for: 6ms }
  - { at: 2449ms, memory: slim-2, take: 7MB, for: 1ms }
  - { at: 2462ms, slow: slim-container-1, cpu: 0.19, disk: 0.95, for: 75ms }
  - { at: 2485ms, memory: business-container-3, take: 89MB, for: 17ms }
  - { at: 2528ms, slow: business-3, cpu: 0.68, disk: 0.08, for: 5ms }
  - { at: 2.54s, isolate: slim-2, direction: inbound, for: 23ms }
  - { at: 2587ms, isolate: business-container-1, direction: both, for: 12ms }
  - { at: 2621ms, stall: slim-2, for: 29ms }
  - { at: 2.63s, slow: slim-container-2, cpu: 0.67, disk: 0.1, for: 2ms }
  - { at: 2652ms, diskError: slim-2, requests: writes, for: 10ms }
  - { at: 2689ms, diskError: slim-1, requests: reads, for: 8ms }
  - { at: 2.7s, stall: business-container-1, for: 12ms }
  - { at: 2719ms, crash: slim-1, restartAfter: 5ms, disk: unsynced }
  - { at: 2723ms, isolate: business-3, direction: outbound, for: 44ms }
  - { at: 2724ms, slow: slim-2, cpu: 0.48, for: 7ms }
  - { at: 2.78s, crash: business-1, restartAfter: 10ms, disk: unsynced }
  - { at: 2819ms, crash: slim-2, restartAfter: 11ms, disk: torn }
  - { at: 2839ms, isolate: business-3, direction: outbound, for: 18ms }
  - { at: 2934ms, memory: slim-1, take: 6MB, for: 14ms }
