schema: aurigraph.sim/1
name: seed-192
seed: 192
warmup: 0s
duration: 1600ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 2, memory: 16000MB, storage: { cache: 8MB } }
    - { role: business, count: 2, nodes: 1, cores: 4, memory: 1024MB, storage: { cache: 8MB, writeBuffer: 32MB } }
    - { role: slim, count: 1, nodes: 1, cores: 0.5, memory: 512MB, storage: { cache: 64MB, writeBuffer: 32MB }, node: { threads: 64 } }
  onMemoryLimit: reject
  process: node
network: { nic: 1Gbps, local: { latency: 1us }, default: { bandwidth: 1Gbps }, chunk: 16KB, window: 256KB }
consensus:
  electionTimeout: 120ms
  heartbeatJitter: 5ms
  checkQuorum: false
  clockDrift: 0
  quorum: supermajority
  diskStallTimeout: 120ms
  heartbeat: 30ms
  maxInflightAppends: 8
  maxAppendBytes: 1KB
  promotionLag: 10
  retainedEntries: 10
batching: { maxTransactions: 20, maxDelay: 150ms, maxBytes: 5032B, window: 10064B }
crypto: { scheme: ml-dsa-87, verify: every-validator }
mempool: { maxBytes: 50320B, maxTransactions: 200000000, maxInFlight: 20, inFlightScope: node }
storage:
  nonces: any
  engine: memory
  cache: 64MB
  writeBuffer: 16MB
  writeBuffers: 1
  compression: none
  writeAmplification: 1
  accountSize: 42B
  retention: 30d
workload:
  accounts: { count: 100, skew: { zipf: 2 } }
  stages:
    - { rate: 400/s, for: rest }
  transactionSize: 32B
  submitTo: business
  client: { protocol: grpc, failover: true }
  retry: { after: 200ms, max: 1, timeout: 300ms }
node: { threads: 1 }
runtime: { start: cold, startup: 10ms }
machine: { cryptoSpeed: 0.25 }
costs:
  diskSyncLatency: 100us
  diskBandwidth: 500MB/s
  diskReadBandwidth: 8GB/s
  diskReadIops: 60K/s
  diskReadLatency: 40us
simulation:
  detail: full
  segmentSize: 30KB
  irregular: 0.1
  founding: false
  constants:
    - streamPartBytes=1
    - relayedParts=16
    - archivePartBytes=1
    - deferredBodyBytes=96
    - carriedBodyBytes=1
    - pulledAheadBytes=96
    - pulledBodies=16
    - pendingReferences=16
    - recentTransfers=2
    - outcomePiece=3
    - contracts=1
    - trailEntries=8
    - lookupGroupTransactions=3
    - checkpointEntries=1
    - accountBlocksPerSync=1
    - scanBufferBytes=37
    - rewriteBytes=4096
    - spareSegments=2
    - expiredSegments=2
    - checkpointIntervalMs=50
    - unreferencedBodyMs=100
    - catchUpPatienceMs=100
    - versionWaitMs=100
  closing: true
safety: { liveness: on }
faults:
  - { at: 900ms, join: validator-5 }
  - { at: 650ms, crash: slim-1, restartAfter: 200ms, disk: unsynced, repair: start }
  - { at: 1077ms, crash: slim-1, restartAfter: 30ms, disk: kept, repair: start }
  - { at: 1349ms, crash: slim-1, restartAfter: 200ms, disk: unsynced, repair: identity }
  - { at: 1464ms, crash: slim-1, restartAfter: 1ms, disk: unsynced, repair: foreign }
  - { at: 220ms, pause: business-1, for: 800ms }
  - { from: 500ms, every: 120ms, until: 1600ms, isolate: business-1, for: 60ms }
  - { at: 1ms, diskError: validator-1, requests: syncs, for: 80ms }
  - { at: 1ms, diskError: validator-2, requests: syncs, for: 80ms }
  - { at: 1ms, diskError: validator-3, requests: syncs, for: 80ms }
  - { at: 1ms, diskError: validator-4, requests: syncs, for: 80ms }
  - { at: 1ms, diskError: validator-5, requests: syncs, for: 80ms }
  - { at: 1ms, diskError: business-1, requests: syncs, for: 80ms }
  - { at: 1ms, diskError: slim-1, requests: syncs, for: 80ms }
  - { at: 82ms, stall: validator-1, for: 30ms }
  - { at: 111ms, crash: validator-1, restartAfter: 30ms, crashes: 2, disk: torn }
  - { at: 82ms, stall: validator-2, for: 30ms }
  - { at: 111ms, crash: validator-2, restartAfter: 30ms, crashes: 2, disk: torn }
  - { at: 82ms, stall: validator-3, for: 30ms }
  - { at: 111ms, crash: validator-3, restartAfter: 30ms, crashes: 2, disk: torn }
  - { at: 82ms, stall: validator-4, for: 30ms }
  - { at: 111ms, crash: validator-4, restartAfter: 30ms, crashes: 2, disk: torn }
  - { at: 82ms, stall: validator-5, for: 30ms }
  - { at: 111ms, crash: validator-5, restartAfter: 30ms, crashes: 2, disk: torn }
  - { at: 82ms, stall: business-1, for: 30ms }
  - { at: 111ms, crash: business-1, restartAfter: 30ms, crashes: 2, disk: torn }
  - { at: 82ms, stall: slim-1, for: 30ms }
  - { at: 111ms, crash: slim-1, restartAfter: 30ms, crashes: 2, disk: torn }
  - { at: 262ms, stall: validator-1, for: 30ms }
  - { at: 291ms, crash: validator-1, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 262ms, stall: validator-2, for: 30ms }
  - { at: 291ms, crash: validator-2, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 262ms, stall: validator-3, for: 30ms }
  - { at: 291ms, crash: validator-3, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 262ms, stall: validator-4, for: 30ms }
  - { at: 291ms, crash: validator-4, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 262ms, stall: validator-5, for: 30ms }
  - { at: 291ms, crash: validator-5, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 262ms, stall: business-1, for: 30ms }
  - { at: 291ms, crash: business-1, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 262ms, stall: slim-1, for: 30ms }
  - { at: 291ms, crash: slim-1, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 169ms, diskError: slim-1, requests: syncs, for: 333ms }
  - { at: 200ms, diskError: business-container-2, requests: reads, for: 392ms }
  - { at: 443ms, clock: slim-1, rate: 1.0015, for: 30ms }
  - { at: 530ms, clock: business-1, jump: 23ms, rate: 0.895, behind: 113306s, for: 445ms }
  - { at: 538ms, partition: [[business-1], [rest]], oneWay: true, for: 24ms }
  - { at: 636ms, partition: [[slim-1], [rest]], for: 30ms }
  - { at: 744ms, diskError: business-container-1, requests: writes, for: 195ms }
  - { at: 796ms, pause: slim-1, for: 82ms }
  - { at: 822ms, pause: business-container-1, for: 272ms }
  - { at: 851ms, partition: [[slim-1], [rest]], for: 13ms }
  - { at: 988ms, duplicate: business-container-1, delay: 345ms, for: 89ms }
  - { at: 1068ms, diskError: business-2, requests: reads, for: 17ms }
  - { at: 1072ms, partition: [[business-1, business-2, slim-1], [rest]], oneWay: true, for: 46ms }
  - { at: 1.33s, pause: business-2, for: 111ms }
  - { at: 1487ms, duplicate: slim-1, delay: 4ms, for: 1ms }
