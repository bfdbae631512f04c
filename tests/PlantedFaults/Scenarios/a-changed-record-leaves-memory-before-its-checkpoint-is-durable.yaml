schema: aurigraph.sim/1
name: seed-63
seed: 63
warmup: 0s
duration: 3000ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 9, nodes: 1, cores: 49, memory: 13056MB, storage: { cache: 8MB } }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 13056MB, disk: { size: 8329MB } }
network: { nic: 100Gbps, local: { bandwidth: 1Gbps } }
consensus:
  electionTimeout: 50ms
  heartbeatJitter: 5ms
  preVote: false
  clockDrift: 0.2
  heartbeat: 12ms
  maxInflightAppends: 1
  maxAppendBytes: 64MB
  promotionLag: 10
  retainedEntries: 1
batching: { policy: waiting, underWay: 3, maxTransactions: 100000, maxDelay: 1ms }
mempool: { maxBytes: 5250B, maxTransactions: 20 }
storage: { state: memory, checkpointInterval: 50ms, nonces: any, cache: 64MB, writeBuffer: 4096MB }
workload:
  accounts: { count: 10, existing: 0.5 }
  stages:
    - { rate: 10/s, for: rest }
  transactionSize: 250B
  submitTo: business
  retry: { after: 10ms, max: 1 }
  mix:
    - { name: kind-1, share: 1, size: 600B, cpu: 200us, reads: 3, records: { reads: 0, changes: 2, creates: 0, size: 3000B }, writes: 2, hot: { accounts: 1, share: 0.7 } }
  records: { existing: 10 }
crypto: { verify: every-container }
runtime: { startup: 200ms, pauses: { every: 300ms, length: 1ms } }
simulation:
  detail: full
  segmentSize: 1000B
  irregular: 0.6
  founding: false
  constants:
    - streamPartBytes=5000
    - relayedParts=4
    - archivePartBytes=5000
    - smallBodyBytes=500
    - deferredBodyBytes=750
    - carriedBodyBytes=1
    - pulledAheadBytes=750
    - pulledBodies=4
    - pendingReferences=16
    - keptOutcomes=50
    - contracts=1
    - lookupGroupTransactions=3
    - checkpointEntries=3
    - accountBlockWords=64
    - rowCommitBytes=101
    - logBufferBytes=101
    - scanBufferBytes=37
    - spareSegments=1
    - cachedSegments=2
    - singleSyncs=1
    - expiredSegments=1
    - checkpointIntervalMs=50
    - identityIntervalMs=500
    - catchUpPatienceMs=100
    - gapPatienceMs=500
    - versionWaitMs=100
    - streamWindowBytes=35000
  closing: true
node: { applyParallelism: 8 }
safety: { liveness: on }
faults:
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
  - { at: 1050ms, stall: validator-6, for: 100ms }
  - { at: 1149ms, crash: validator-6, restartAfter: 1ms, disk: unsynced }
  - { at: 1180ms, stall: validator-7, for: 100ms }
  - { at: 1279ms, crash: validator-7, restartAfter: 1ms, disk: unsynced }
  - { at: 1310ms, stall: validator-8, for: 100ms }
  - { at: 1409ms, crash: validator-8, restartAfter: 1ms, disk: unsynced }
  - { at: 1440ms, stall: validator-9, for: 100ms }
  - { at: 1539ms, crash: validator-9, restartAfter: 1ms, disk: unsynced }
  - { at: 1570ms, stall: validator-1, for: 100ms }
  - { at: 1669ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 1700ms, stall: validator-2, for: 100ms }
  - { at: 1799ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1830ms, stall: validator-3, for: 100ms }
  - { at: 1929ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 1960ms, stall: validator-4, for: 100ms }
  - { at: 2059ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 2090ms, stall: validator-5, for: 100ms }
  - { at: 2189ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 2220ms, stall: validator-6, for: 100ms }
  - { at: 2319ms, crash: validator-6, restartAfter: 1ms, disk: unsynced }
  - { at: 2350ms, stall: validator-7, for: 100ms }
  - { at: 2449ms, crash: validator-7, restartAfter: 1ms, disk: unsynced }
  - { at: 2480ms, stall: validator-8, for: 100ms }
  - { at: 2579ms, crash: validator-8, restartAfter: 1ms, disk: unsynced }
  - { at: 2610ms, stall: validator-9, for: 100ms }
  - { at: 2709ms, crash: validator-9, restartAfter: 1ms, disk: unsynced }
  - { at: 2740ms, stall: validator-1, for: 100ms }
  - { at: 2839ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 2870ms, stall: validator-2, for: 100ms }
  - { at: 2969ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 812ms, clock: business-1, ahead: 2s, for: 2188ms }
  - { at: 138ms, duplicate: validator-2, share: 0.66, delay: 51ms, for: 60ms }
  - { at: 159ms, clock: business-1, jump: 48ms, rate: 1.25, behind: 334s, for: 12ms }
  - { at: 715ms, clock: business-1, jump: 559ms, for: 39ms }
  - { at: 761ms, reset: { from: business-1, to: validator-2 } }
  - { at: 1135ms, partition: [[business-1], [rest]], for: 444ms }
  - { at: 1676ms, reset: { from: business-1, to: validator-7 } }
