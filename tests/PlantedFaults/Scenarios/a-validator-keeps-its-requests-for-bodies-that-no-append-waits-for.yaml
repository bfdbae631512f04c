schema: aurigraph.sim/1
name: seed-115250
seed: 115252
warmup: 0s
duration: 2000ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 9, nodes: 1, cores: 0.5, memory: 3072MB, storage: { writeBuffers: 1 }, host: host-0 }
    - { role: business, count: 2, nodes: 1, cores: 1, memory: 512MB, storage: { cache: 64MB, writeBuffers: 3 }, node: { threads: 2 }, host: host-1 }
  process: node
  quotaPeriod: 10ms
  hosts:
    - { id: host-0, cores: 6, memory: 27648MB, nic: 1Gbps, disk: { bandwidth: 8GB/s } }
    - { id: host-1, cores: 2, memory: 1024MB, smtYield: 0.6, nic: 100Gbps, disk: { syncLatency: 100us, readLatency: 40us, queueDepth: 80 } }
network: { nic: 25Gbps, default: { bandwidth: 10Gbps }, chunk: 16KB, window: 16KB, peerBuffer: 100MB }
consensus:
  electionTimeout: 50ms
  heartbeatJitter: 5ms
  preVote: false
  quorum: supermajority
  heartbeat: 8ms
  maxInflightAppends: 8
  maxUncommittedBytes: 5GB
  promotionLag: 1
  retainedEntries: 1
batching: { maxTransactions: 5, maxDelay: 30ms, window: 50640B }
crypto: { scheme: none }
storage: { nonces: any, engine: leveldb, cache: 2GB, writeBuffer: 16MB, writeBuffers: 1, compression: none }
workload:
  accounts: { count: 100 }
  stages:
    - { rate: 100/s, for: rest }
  transactionSize: 64B
  submitTo: leader
  retry: { after: 200ms, max: 1, timeout: 1s }
node: { threads: 1 }
runtime: { start: cold, startup: 10ms }
machine: { cryptoSpeed: 4 }
simulation:
  detail: full
  segmentSize: 200KB
  irregular: 0.6
  founding: false
  constants:
    - smallBodyBytes=1
    - deferredBodyBytes=1
    - carriedBodyBytes=1280
    - pulledBodies=1
    - pendingReferences=16
    - keptOutcomes=5
    - contracts=1
    - trailEntries=32
    - logBufferBytes=37
    - scanBufferBytes=37
    - spareSegments=1
    - cachedSegments=2
    - singleSyncs=1
    - stateBufferBytes=2000
    - streamWindowBytes=3280
  closing: true
safety: { liveness: on }
faults:
  - { at: 106ms, crash: validator-2, restartAfter: 30ms }
  - { at: 151ms, crash: business-2, restartAfter: 30ms }
  - { at: 196ms, crash: validator-5, restartAfter: 1ms }
  - { at: 241ms, crash: validator-6, restartAfter: 30ms }
  - { at: 286ms, crash: validator-4, restartAfter: 30ms }
  - { at: 331ms, crash: business-1, restartAfter: 1ms }
  - { at: 376ms, crash: validator-7, restartAfter: 1ms }
  - { at: 421ms, crash: validator-9, restartAfter: 1ms }
  - { at: 466ms, crash: validator-3, restartAfter: 10ms }
  - { at: 511ms, crash: validator-8, restartAfter: 10ms }
  - { at: 556ms, crash: validator-1, restartAfter: 30ms }
  - { at: 757ms, crash: business-1, restartAfter: 1ms, disk: kept, repair: foreign }
  - { at: 703ms, crash: validator-2, restartAfter: 30ms, disk: unsynced, repair: identity }
  - { at: 507ms, crash: business-2, restartAfter: 200ms, disk: kept, repair: state }
  - { at: 885ms, crash: business-2, restartAfter: 1ms, disk: kept, repair: log }
  - { at: 1544ms, isolate: leader, for: 200ms }
  - { at: 1395ms, isolate: leader, for: 50ms }
  - { at: 156ms, isolate: leader, for: 50ms }
  - { at: 283ms, crash: validator-5, restartAfter: 60ms, crashes: 2, disk: kept }
  - { at: 203ms, stall: validator-8, for: 80ms }
  - { at: 283ms, crash: validator-8, restartAfter: 1ms, crashes: 1, disk: kept }
  - { at: 203ms, stall: business-1, for: 80ms }
  - { at: 283ms, crash: business-1, restartAfter: 60ms, crashes: 1, disk: torn }
  - { at: 1068ms, isolate: leader, for: 200ms }
  - { at: 1230ms, stall: validator-1, for: 250ms }
  - { at: 1310ms, crash: validator-1, restartAfter: 60ms, crashes: 2, disk: kept }
  - { at: 1310ms, crash: validator-7, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 1310ms, crash: business-1, restartAfter: 1ms, crashes: 1, disk: kept }
  - { at: 318ms, pause: business-1, for: 1000ms }
  - { at: 84ms, diskError: validator-4, requests: writes, for: 16ms }
  - { at: 164ms, stall: validator-8, for: 29ms }
  - { at: 379ms, transfer: validator-1 }
  - { at: 510ms, slow: business-container-1, cpu: 0.6, for: 6ms }
  - { at: 530ms, slow: validator-5, cpu: 0.63, disk: 0.23, for: 42ms }
  - { at: 636ms, link: { from: validator-6, to: validator-8 }, loss: 0.89, for: 40ms }
  - { at: 846ms, slow: validator-5, disk: 0.89, for: 7ms }
  - { at: 944ms, link: { from: validator-6, to: validator-7 }, latency: 18.3ms, loss: 0.72, bandwidth: 3210Kbps, for: 13ms }
  - { at: 946ms, stall: validator-container-3, for: 17ms }
  - { at: 981ms, stall: leader, for: 182ms }
  - { at: 1043ms, transfer: validator-4 }
  - { at: 1.15s, diskError: leader, requests: syncs, for: 67ms }
  - { at: 1377ms, diskError: business-container-1, requests: syncs, for: 25ms }
  - { at: 1421ms, stall: validator-5, for: 193ms }
  - { at: 1587ms, diskError: leader, requests: writes, for: 154ms }
  - { at: 1918ms, stall: leader, for: 28ms }
  - { at: 1.94s, diskError: leader, requests: reads, for: 3ms }
