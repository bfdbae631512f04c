schema: aurigraph.sim/1
name: seed-9402048
seed: 9402048
warmup: 0s
duration: 3000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 128, memory: 16128MB, node: { threads: 2 } }
    - { role: business, count: 3, nodes: 1, cores: 2, memory: 13056MB, storage: { cache: 8MB } }
network:
  nic: 10Gbps
  default: { latency: { distribution: uniform, min: 10us, max: 30000us }, loss: 0.001 }
  window: 1MB
  messageBatching: { maxDelay: 200us }
consensus:
  electionTimeout: { min: 300ms, max: 600ms }
  heartbeatJitter: 5ms
  heartbeat: 75ms
  dissemination: leader
  maxAppendEntries: 5
  appendDelay: 10ms
  promotionLag: 10
  snapshotRate: 20MB
batching: { maxTransactions: 100000, maxDelay: 2ms, window: 1250MB }
crypto: { scheme: ml-dsa-44 }
mempool: { maxInFlight: 5000000, inFlightScope: node }
storage: { state: memory, checkpointInterval: 5s, nonces: ordered, cache: 64MB, writeBuffer: 4096MB }
workload:
  accounts: { count: 100 }
  stages:
    - { rate: 20/s, for: rest }
  transactionSize: 64B
  submitTo: business
  client: { failover: true, resend: true }
  arrival: constant
  mix:
    - { name: kind-1, share: 0.5, size: 600B, cpu: 100us, reads: 1, writes: 2, hot: { accounts: 1, share: 1 } }
    - { name: kind-2, share: 0.5 }
runtime: { start: warm, startup: 10ms }
machine: { cryptoSpeed: 0.25 }
costs: { diskQueueDepth: 32 }
simulation:
  detail: full
  segmentSize: 2KB
  irregular: 0.1
  founding: true
  constants:
    - snapshotPartBytes=4099
    - streamPartBytes=1
    - relayedParts=16
    - archivePartBytes=1
    - smallBodyBytes=128
    - deferredBodyBytes=192
    - carriedBodyBytes=1
    - pulledAheadBytes=1
    - pendingReferences=16
    - recentTransfers=8
    - outcomePiece=7
    - contracts=2
    - trailEntries=8
    - lookupGroupTransactions=1
    - checkpointEntries=3
    - accountBlockWords=64
    - accountBlocksPerSync=2
    - rowCommitBytes=37
    - logBlockBytes=512
    - logBufferBytes=101
    - scanBufferBytes=37
    - rewriteBytes=8192
    - spareSegments=1
    - cachedSegments=1
    - singleSyncs=1
    - expiredSegments=2
    - identityIntervalMs=500
    - unreferencedBodyMs=100
    - catchUpPatienceMs=100
    - versionWaitMs=100
    - stateBufferBytes=20000
    - streamWindowBytes=3280
  closing: true
node: { applyParallelism: 3 }
safety: { liveness: on }
faults:
  - { at: 0s, crash: business-1 }
  - { at: 960ms, restart: business-1 }
  - { at: 0s, crash: business-2 }
  - { at: 960ms, restart: business-2 }
  - { at: 0s, crash: business-3 }
  - { at: 960ms, restart: business-3 }
  - { at: 383ms, crash: validator-2, restartAfter: 30ms }
  - { at: 570ms, crash: business-1, restartAfter: 30ms }
  - { at: 757ms, crash: validator-4, restartAfter: 1ms }
  - { at: 944ms, crash: business-3, restartAfter: 10ms }
  - { at: 1131ms, crash: business-2, restartAfter: 30ms }
  - { at: 1318ms, crash: validator-1, restartAfter: 1ms }
  - { at: 1505ms, crash: validator-3, restartAfter: 1ms }
  - { at: 1692ms, crash: validator-5, restartAfter: 10ms }
  - { at: 2624ms, crash: validator-1, restartAfter: 30ms, disk: unsynced, repair: settings }
  - { at: 2511ms, crash: business-3, restartAfter: 200ms, disk: kept, repair: log }
  - { at: 376ms, isolate: business-1, for: 1500ms }
  - { from: 500ms, every: 900ms, until: 3000ms, isolate: business-1, for: 450ms }
  - { at: 646ms, diskError: validator-1, requests: syncs, for: 80ms }
  - { at: 647ms, crash: validator-1, restartAfter: 1ms, disk: torn }
  - { at: 646ms, diskError: validator-2, requests: syncs, for: 80ms }
  - { at: 647ms, crash: validator-2, restartAfter: 1ms, disk: torn }
  - { at: 646ms, diskError: validator-3, requests: syncs, for: 80ms }
  - { at: 647ms, crash: validator-3, restartAfter: 1ms, disk: torn }
  - { at: 646ms, diskError: validator-4, requests: syncs, for: 80ms }
  - { at: 647ms, crash: validator-4, restartAfter: 1ms, disk: torn }
  - { at: 646ms, diskError: validator-5, requests: syncs, for: 80ms }
  - { at: 647ms, crash: validator-5, restartAfter: 1ms, disk: torn }
  - { at: 646ms, diskError: business-1, requests: syncs, for: 80ms }
  - { at: 647ms, crash: business-1, restartAfter: 1ms, disk: torn }
  - { at: 826ms, stall: validator-1, for: 80ms }
  - { at: 905ms, crash: validator-1, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 826ms, stall: validator-2, for: 80ms }
  - { at: 905ms, crash: validator-2, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 826ms, stall: validator-3, for: 80ms }
  - { at: 905ms, crash: validator-3, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 826ms, stall: validator-4, for: 80ms }
  - { at: 905ms, crash: validator-4, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 826ms, stall: validator-5, for: 80ms }
  - { at: 905ms, crash: validator-5, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 826ms, stall: business-1, for: 80ms }
  - { at: 905ms, crash: business-1, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 1347ms, clock: validator-3, ahead: 31d, for: 50ms }
  - { at: 1377ms, stall: validator-3, for: 80ms }
  - { at: 1456ms, crash: validator-3, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 219ms, transfer: validator-2 }
  - { at: 359ms, transfer: validator-3 }
  - { at: 614ms, transfer: validator-3 }
  - { at: 739ms, transfer: validator-2 }
  - { at: 817ms, transfer: validator-3 }
  - { at: 909ms, transfer: validator-3 }
  - { at: 981ms, transfer: validator-3 }
  - { at: 1337ms, transfer: validator-3 }
  - { at: 1583ms, transfer: validator-2 }
  - { at: 1636ms, transfer: validator-4 }
  - { at: 1776ms, transfer: validator-5 }
  - { at: 1869ms, transfer: validator-4 }
  - { at: 1956ms, transfer: validator-5 }
  - { at: 2397ms, transfer: validator-5 }
  - { at: 2746ms, transfer: validator-4 }
