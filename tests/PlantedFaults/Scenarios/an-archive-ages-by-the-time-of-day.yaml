schema: aurigraph.sim/1
name: seed-32
seed: 32
warmup: 0s
duration: 3000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 128, memory: 512MB, storage: { cache: 8MB } }
    - { role: business, count: 3, nodes: 1, cores: 2, memory: 16000MB }
    - { role: slim, count: 2, nodes: 1, cores: 128, memory: 16000MB }
  onMemoryLimit: reject
network: { nic: 1Gbps, local: { bandwidth: 1Gbps } }
consensus:
  electionTimeout: { min: 120ms, max: 360ms }
  heartbeat: 30ms
  dissemination: leader
  maxInflightAppends: 1
  appendDelay: 10ms
  promotionLag: 10
  retainedEntries: 10
batching: { maxTransactions: 1, maxDelay: 5ms }
mempool: { maxTransactions: 20, maxInFlight: 100, inFlightScope: node }
storage:
  state: memory
  checkpointInterval: 50ms
  nonces: any
  cache: 1MB
  writeBuffer: 32MB
  writeBuffers: 4
  compression: none
  writeAmplification: 1
  accountSize: 160B
  retention: 1s
workload:
  accounts: { count: 600, skew: { zipf: 0.5 } }
  stages:
    - { rate: 20/s, for: 1500ms }
    - { rate: 0/s, for: rest }
  transactionSize: 64B
  submitTo: business
  client: { failover: true }
  operations: { model: key-value, clients: 2, think: 50ms }
node: { applyParallelism: 2 }
runtime: { startup: 10ms }
simulation:
  detail: full
  segmentSize: 1056B
  irregular: 0.1
  founding: false
  constants:
    - archivePartBytes=1280
    - deferredBodyBytes=1
    - recentTransfers=2
    - keptOutcomes=200
    - outcomePiece=3
    - lookupGroupTransactions=7
    - accountBlocksPerSync=1
    - logBlockBytes=8
    - logBufferBytes=37
    - scanBufferBytes=101
    - cachedSegments=1
    - singleSyncs=2
    - identityIntervalMs=50
    - gapPatienceMs=500
    - versionWaitMs=1000
  closing: true
safety: { liveness: on }
faults:
  - { at: 1167ms, isolate: leader, for: 240ms }
  - { at: 924ms, crash: validator-1, restartAfter: 10ms, crashes: 2, disk: kept }
  - { at: 844ms, stall: business-1, for: 250ms }
  - { at: 924ms, crash: business-1, restartAfter: 10ms, crashes: 2, disk: kept }
  - { at: 700ms, isolate: leader, for: 120ms }
  - { at: 400ms, stall: validator-1, for: 100ms }
  - { at: 499ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 530ms, stall: validator-2, for: 100ms }
  - { at: 629ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 660ms, stall: validator-3, for: 100ms }
  - { at: 759ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 790ms, stall: validator-1, for: 100ms }
  - { at: 889ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 920ms, stall: validator-2, for: 100ms }
  - { at: 1019ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1050ms, stall: validator-3, for: 100ms }
  - { at: 1149ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 1180ms, stall: validator-1, for: 100ms }
  - { at: 1279ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 1310ms, stall: validator-2, for: 100ms }
  - { at: 1409ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1440ms, stall: validator-3, for: 100ms }
  - { at: 1539ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 1570ms, stall: validator-1, for: 100ms }
  - { at: 1669ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 1700ms, stall: validator-2, for: 100ms }
  - { at: 1799ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1830ms, stall: validator-3, for: 100ms }
  - { at: 1929ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 1960ms, stall: validator-1, for: 100ms }
  - { at: 2059ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 2090ms, stall: validator-2, for: 100ms }
  - { at: 2189ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 2220ms, stall: validator-3, for: 100ms }
  - { at: 2319ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 2350ms, stall: validator-1, for: 100ms }
  - { at: 2449ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 2480ms, stall: validator-2, for: 100ms }
  - { at: 2579ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 2610ms, stall: validator-3, for: 100ms }
  - { at: 2709ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 2740ms, stall: validator-1, for: 100ms }
  - { at: 2839ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 2870ms, stall: validator-2, for: 100ms }
  - { at: 2969ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1ms, clock: slim-1, behind: 1d, for: 1307ms }
  - { at: 1ms, clock: slim-2, behind: 1d, for: 1307ms }
  - { at: 1ms, clock: validator-1, behind: 1d, for: 1307ms }
  - { at: 925ms, pause: validator-1, for: 3ms }
  - { at: 970ms, stall: validator-2, for: 4ms }
  - { at: 1098ms, stall: slim-2, for: 6ms }
  - { at: 1.59s, stall: validator-1, for: 45ms }
  - { at: 2208ms, pause: validator-1, for: 14ms }
  - { at: 2604ms, stall: validator-3, for: 9ms }
  - { at: 2605ms, pause: validator-3, for: 43ms }
  - { at: 2644ms, stall: validator-1, for: 68ms }
