schema: aurigraph.sim/1
name: seed-23
seed: 23
warmup: 0s
duration: 3000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 0.5, memory: 512MB, storage: { writeBuffer: 32MB, writeBuffers: 1 }, node: { threads: 2 } }
    - { role: business, count: 2, nodes: 1, cores: 4, memory: 19968MB, storage: { writeBuffers: 3 } }
    - { role: slim, count: 2, nodes: 1, cores: 1, memory: 16000MB, storage: { cache: 8MB, writeBuffer: 32MB, writeBuffers: 1 }, node: { threads: 2 } }
network:
  nic: 1Gbps
  local: { latency: 1ms, bandwidth: unlimited }
  default: { latency: 30000us, loss: 0.001 }
  window: 256KB
  peerBuffer: 1MB
  compression: { codec: snappy, ratio: 1 }
consensus:
  electionTimeout: { min: 300ms, max: 900ms }
  preVote: false
  diskStallTimeout: 300ms
  heartbeat: 50ms
  dissemination: leader
  maxInflightAppends: 2
  maxAppendEntries: 20
  maxUncommittedBytes: 5GB
  promotionLag: 10
  retainedEntries: 10
  snapshotRate: 20MB
batching: { maxTransactions: 1, maxDelay: 10ms, window: 52500B }
mempool: { maxBytes: 52500B }
storage:
  state: memory
  checkpointInterval: 50ms
  nonces: ordered
  engine: rocksdb
  cache: 64MB
  writeBuffer: 4096MB
  bloomFilterBits: 20
  writeAmplification: 30
  accountSize: 160B
  retention: 200ms
workload:
  accounts: { count: 600, existing: 0 }
  stages:
    - { rampTo: 20/s, over: 750ms }
    - { rate: 10/s, for: rest }
  transactionSize: 250B
  submitTo: leader
  imbalance: { zipf: 4 }
  arrival: { burst: { factor: 2, on: 200ms, off: 400ms } }
  client: { resend: true }
node: { threads: 4, applyParallelism: 16 }
runtime: { pauses: { every: 300ms, length: 75ms } }
machine: { coreSpeed: 0.5, cryptoSpeed: 0.25 }
costs: { diskReadLatency: 100us, diskQueueDepth: 80 }
simulation:
  detail: full
  segmentSize: 1000B
  irregular: 0.6
  founding: false
  constants:
    - snapshotPartBytes=4099
    - relayedParts=4
    - archivePartBytes=1
    - smallBodyBytes=500
    - deferredBodyBytes=750
    - pulledAheadBytes=1
    - pulledBodies=16
    - pendingReferences=16
    - outcomePiece=3
    - contracts=1
    - trailEntries=32
    - lookupGroupTransactions=7
    - checkpointEntries=7
    - rowCommitBytes=1009
    - logBufferBytes=37
    - scanBufferBytes=1009
    - rewriteBytes=8192
    - cachedSegments=1
    - singleSyncs=1
    - expiredSegments=1
    - checkpointIntervalMs=50
    - identityIntervalMs=50
    - gapPatienceMs=500
    - versionWaitMs=100
  closing: true
safety: { liveness: on }
faults:
  - { at: 322ms, crash: validator-1, restartAfter: 10ms }
  - { at: 405ms, crash: slim-1, restartAfter: 10ms }
  - { at: 488ms, crash: validator-5, restartAfter: 10ms }
  - { at: 571ms, crash: validator-2, restartAfter: 1ms }
  - { at: 654ms, crash: business-1, restartAfter: 10ms }
  - { at: 737ms, crash: slim-2, restartAfter: 1ms }
  - { at: 820ms, crash: validator-3, restartAfter: 30ms }
  - { at: 903ms, crash: business-2, restartAfter: 10ms }
  - { at: 1177ms, crash: validator-3, restartAfter: 30ms, disk: unsynced, repair: log }
  - { at: 1447ms, crash: business-2, restartAfter: 200ms, disk: kept, repair: log }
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
  - { at: 1ms, clock: slim-1, ahead: 400d, for: 1534ms }
  - { at: 1ms, clock: slim-2, ahead: 400d, for: 1534ms }
  - { at: 1ms, clock: business-1, ahead: 400d, for: 1534ms }
  - { at: 31ms, isolate: slim-1, direction: inbound, for: 2ms }
  - { at: 187ms, clock: slim-container-2, jump: 1ms, for: 6ms }
  - { at: 247ms, clock: slim-1, jump: 9ms, ahead: 1s, for: 59ms }
  - { at: 333ms, isolate: business-2, direction: both, for: 15ms }
  - { at: 716ms, crash: business-2, restartAfter: 11ms, disk: torn }
  - { at: 979ms, isolate: business-container-1, direction: inbound, for: 16ms }
  - { at: 1056ms, pause: business-container-1, for: 32ms }
  - { at: 1231ms, clock: slim-container-2, jump: 1ms, rate: 0.9981, for: 2ms }
  - { at: 1399ms, isolate: business-1, direction: outbound, for: 1ms }
  - { at: 1424ms, isolate: business-2, direction: inbound, for: 41ms }
  - { at: 1636ms, pause: business-1, for: 1ms }
  - { at: 1642ms, clock: slim-2, jump: 3ms, behind: 3s, for: 10ms }
  - { at: 1654ms, clock: business-container-1, jump: 2ms, rate: 0.9888, for: 53ms }
  - { at: 1749ms, crash: slim-2, restartAfter: 9ms, disk: restored }
  - { at: 1783ms, clock: business-2, jump: 4ms, rate: 1.1421, ahead: 2s, for: 9ms }
  - { at: 1836ms, crash: slim-container-2, restartAfter: 19ms, disk: torn }
  - { at: 1852ms, pause: slim-1, for: 7ms }
  - { at: 2276ms, clock: business-1, jump: 2ms, rate: 0.9878, ahead: 16s, for: 19ms }
  - { at: 2288ms, pause: business-2, for: 5ms }
  - { at: 2393ms, pause: business-container-2, for: 27ms }
  - { at: 2523ms, isolate: slim-container-1, direction: inbound, for: 16ms }
  - { at: 2807ms, isolate: slim-1, direction: outbound, for: 2ms }
  - { at: 2883ms, crash: slim-2, restartAfter: 31ms, disk: damaged }
