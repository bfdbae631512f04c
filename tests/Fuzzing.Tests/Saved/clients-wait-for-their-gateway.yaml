schema: aurigraph.sim/1
name: seed-10801736
seed: 10801736
application: trial-tokens
simulation:
  changedCalls: 0.05
  detail: full
  segmentSize: 1000B
  founding: true
  constants:
    - snapshotPartBytes=251
    - streamPartBytes=750
    - relayedParts=4
    - archivePartBytes=1
    - smallBodyBytes=1
    - carriedBodyBytes=750
    - pulledAheadBytes=750
    - pulledBodies=16
    - pendingReferences=16
    - recentTransfers=8
    - keptOutcomes=50
    - outcomePiece=3
    - contracts=2
    - trailEntries=8
    - lookupGroupTransactions=1
    - checkpointEntries=3
    - accountBlockWords=64
    - accountBlocksPerSync=1
    - rowCommitBytes=37
    - logBufferBytes=37
    - scanBufferBytes=1009
    - rewriteBytes=4096
    - spareSegments=2
    - cachedSegments=1
    - singleSyncs=1
    - expiredSegments=2
    - checkpointIntervalMs=50
    - unreferencedBodyMs=100
    - catchUpPatienceMs=100
    - gapPatienceMs=500
    - versionWaitMs=1000
    - streamWindowBytes=7000
    - lookupRecordBytes=1
  closing: true
execution:
  earlierVersions:
    - { version: 1, lastEntry: 8 }
  skippedCalls:
    - { entry: 6, position: 1 }
    - { entry: 36, position: 0 }
    - { entry: 6, position: 0 }
    - { entry: 17, position: 0 }
warmup: 0s
duration: 3000ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 2, memory: 5632MB, storage: { cache: 64MB, writeBuffers: 1 }, host: host-0 }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 5632MB, storage: { writeBuffers: 1 }, node: { threads: 64 }, host: host-1, cpuLimit: quota }
  process: node
  quotaPeriod: 10ms
  hosts:
    - { id: host-0, cores: 10, memory: 28160MB, smtYield: 0.6, nic: 100Gbps, disk: { readLatency: 100us, queueDepth: 80, size: 41632MB } }
    - { id: host-1, cores: 2, memory: 5632MB, smtYield: 0.6, disk: { syncLatency: 100us, readIops: 60K/s, size: 8327MB } }
network:
  nic: 1Gbps
  local: { latency: 1ms }
  default: { bandwidth: 1Gbps, latency: 5000us }
  chunk: 1KB
  window: 256KB
  peerBuffer: 1MB
  compression: { codec: snappy }
consensus:
  electionTimeout: 50ms
  heartbeatJitter: 5ms
  preVote: false
  leaseReads: true
  diskStallTimeout: 50ms
  heartbeat: 16ms
  maxInflightAppends: 8
  maxAppendEntries: 20
  maxAppendBytes: 20KB
  maxUncommittedBytes: 21000B
  retainedEntries: 10
batching: { maxTransactions: 100, maxDelay: 150ms, maxBytes: 5250B }
mempool: { maxBytes: 5250B, maxTransactions: 200000000, maxInFlight: 100, inFlightScope: leader }
storage:
  state: memory
  checkpointInterval: 1s
  nonces: ordered
  engine: rocksdb
  cache: 1MB
  writeBuffer: 4096MB
  writeBuffers: 4
  compression: none
  writeAmplification: 1
workload:
  accounts: { count: 100, skew: { zipf: 1 } }
  stages:
    - { rate: 20/s, for: rest }
  transactionSize: 250B
  submitTo: business
  imbalance: { zipf: 4 }
  client: { latency: 20ms, protocol: grpc, failover: true, resend: true }
  arrival: { closed: { clients: 50, think: 30ms, timeout: 100ms } }
node: { applyParallelism: 2 }
runtime: { startup: 10ms }
machine: { cryptoSpeed: 4 }
costs: { verifyGroupSpeedup: 7, diskReadIops: 1M/s, diskReadLatency: 100us, diskQueueDepth: 80 }
safety: { liveness: on }
faults:
  - { at: 252ms, crash: validator-1, restartAfter: 1ms }
  - { at: 252ms, crash: validator-2, restartAfter: 1ms }
  - { at: 252ms, crash: validator-3, restartAfter: 1ms }
  - { at: 252ms, crash: validator-4, restartAfter: 1ms }
  - { at: 252ms, crash: validator-5, restartAfter: 1ms }
  - { at: 0s, crash: business-1 }
  - { at: 527ms, restart: business-1 }
  - { at: 1367ms, leave: validator-2 }
  - { at: 2638ms, crash: validator-2, restartAfter: 200ms, disk: kept, repair: trail }
  - { at: 1253ms, crash: business-1, restartAfter: 200ms, disk: unsynced, repair: trail }
  - { at: 1252ms, crash: business-1, restartAfter: 1ms }
  - { at: 1458ms, crash: business-1, restartAfter: 30ms, disk: unsynced, repair: outdated }
  - { at: 2108ms, crash: business-1, restartAfter: 1ms, disk: unsynced, repair: foreign }
  - { at: 939ms, crash: business-1, restartAfter: 30ms, disk: kept, repair: log }
  - { at: 1471ms, crash: business-1, restartAfter: 30ms, disk: kept, repair: log }
  - { at: 1590ms, crash: business-1, restartAfter: 1ms, repair: results }
  - { at: 383ms, crash: business-1 }
  - { at: 2483ms, restart: business-1 }
  - { at: 2017ms, stall: validator-1, for: 30ms }
  - { at: 2046ms, crash: validator-1, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 2017ms, stall: validator-2, for: 30ms }
  - { at: 2046ms, crash: validator-2, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 2017ms, stall: validator-3, for: 30ms }
  - { at: 2046ms, crash: validator-3, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 2017ms, stall: validator-4, for: 30ms }
  - { at: 2046ms, crash: validator-4, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 2017ms, stall: validator-5, for: 30ms }
  - { at: 2046ms, crash: validator-5, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 2017ms, stall: business-1, for: 30ms }
  - { at: 2046ms, crash: business-1, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 2057ms, stall: validator-1, for: 80ms }
  - { at: 2136ms, crash: validator-1, restartAfter: 5ms, crashes: 2, disk: torn }
  - { at: 2057ms, stall: validator-2, for: 80ms }
  - { at: 2136ms, crash: validator-2, restartAfter: 5ms, crashes: 2, disk: torn }
  - { at: 2057ms, stall: validator-3, for: 80ms }
  - { at: 2136ms, crash: validator-3, restartAfter: 5ms, crashes: 2, disk: torn }
  - { at: 2057ms, stall: validator-4, for: 80ms }
  - { at: 2136ms, crash: validator-4, restartAfter: 5ms, crashes: 2, disk: torn }
  - { at: 2057ms, stall: validator-5, for: 80ms }
  - { at: 2136ms, crash: validator-5, restartAfter: 5ms, crashes: 2, disk: torn }
  - { at: 2057ms, stall: business-1, for: 80ms }
  - { at: 2136ms, crash: business-1, restartAfter: 5ms, crashes: 2, disk: torn }
  - { at: 2257ms, stall: validator-1, for: 30ms }
  - { at: 2286ms, crash: validator-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 2257ms, stall: validator-2, for: 30ms }
  - { at: 2286ms, crash: validator-2, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 2257ms, stall: validator-3, for: 30ms }
  - { at: 2286ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 2257ms, stall: validator-4, for: 30ms }
  - { at: 2286ms, crash: validator-4, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 2257ms, stall: validator-5, for: 30ms }
  - { at: 2286ms, crash: validator-5, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 2257ms, stall: business-1, for: 30ms }
  - { at: 2286ms, crash: business-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 409ms, clock: validator-1, behind: 1d, for: 1000ms }
  - { at: 414ms, stall: validator-1, for: 80ms }
  - { at: 493ms, crash: validator-1, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 1ms, clock: business-1, behind: 400d, for: 1308ms }
  - { at: 1326ms, isolate: business-1, for: 4s }
  - { at: 765ms, slow: leader, disk: 0.7, for: 11ms }
  - { at: 806ms, reset: { from: validator-1, to: validator-5 } }
  - { at: 1506ms, reset: { from: validator-1, to: validator-3 } }
  - { at: 2816ms, partition: [[validator-5], [rest]], oneWay: true, for: 8ms }
  - { at: 2819ms, partition: [[validator-5], [rest]], for: 2ms }
  - { at: 2858ms, reset: { from: validator-5, to: validator-3 } }
  - { at: 2877ms, clock: validator-container-5, ahead: 35s, for: 6ms }
  - { at: 2.89s, partition: [[validator-1, validator-3, validator-4], [rest]], for: 35ms }
  - { at: 2.9s, reset: { from: validator-5, to: validator-3 } }
  - { at: 2923ms, stall: validator-container-5, for: 1ms }
  - { at: 2.93s, reset: { from: validator-5, to: validator-4 } }
  - { at: 2935ms, partition: [[validator-2, validator-5, business-1], [rest]], oneWay: true, for: 5ms }
