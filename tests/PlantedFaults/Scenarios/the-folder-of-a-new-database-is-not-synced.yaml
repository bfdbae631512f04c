schema: aurigraph.sim/1
name: seed-7
seed: 7
warmup: 0s
duration: 3000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 256MB, disk: { size: 167MB }, host: host-0, cpuLimit: quota }
    - { role: business, count: 2, nodes: 1, cores: 4, memory: 256MB, storage: { cache: 64MB, writeBuffer: 32MB, writeBuffers: 1 }, node: { threads: 2 }, host: host-1 }
    - { role: slim, count: 3, nodes: 1, cores: 1, memory: 256MB, storage: { writeBuffer: 1MB }, node: { threads: 64 }, host: host-2, cpuLimit: quota }
  quotaPeriod: 10ms
  hosts:
    - { id: host-0, cores: 6, memory: 768MB, smtYield: 0.6, disk: { bandwidth: 8GB/s, syncLatency: 100us, readLatency: 40us, queueDepth: 32, size: 499MB } }
    - { id: host-1, cores: 8, memory: 512MB, disk: { syncLatency: 100us, readIops: 60K/s, readLatency: 100us } }
    - { id: host-2, cores: 4, memory: 768MB, nic: 1Gbps, disk: { syncLatency: 100us, queueDepth: 80, size: 607MB } }
network:
  nic: 10Gbps
  local: { latency: 1ms, bandwidth: unlimited }
  default: { latency: 12000us }
  window: 37MB
  messageBatching: { maxDelay: 200us }
  compression: { codec: snappy }
consensus:
  electionTimeout: 120ms
  heartbeatJitter: 5ms
  preVote: false
  checkQuorum: false
  heartbeat: 20ms
  maxAppendEntries: 20
  appendDelay: 5ms
  promotionLag: 10
  retainedEntries: 1
batching: { maxTransactions: 20, maxDelay: 2ms, maxBytes: 15750B }
crypto: { scheme: none }
mempool: { maxBytes: 5250B }
observers: { dissemination: tree, fanOut: 3 }
storage:
  state: memory
  checkpointInterval: 1s
  nonces: ordered
  cache: 32MB
  writeBuffer: 32MB
  compression: none
  accountSize: 42B
  retention: 1s
workload:
  accounts: { count: 100 }
  stages:
    - { rate: 20/s, for: rest }
  transactionSize: 250B
  submitTo: business
  imbalance: { zipf: 1 }
  client: { protocol: http }
  retry: { after: 10ms, max: 1, timeout: 300ms }
  queries: { perTransaction: 2 }
node: { applyParallelism: 16 }
runtime: { startup: 200ms, pauses: { every: 300ms, length: 1ms } }
machine: { coreSpeed: 0.5, cryptoSpeed: 0.25 }
costs: { diskSyncLatency: 2ms, diskBandwidth: 8GB/s, diskReadIops: 1M/s, diskReadLatency: 40us }
simulation:
  detail: full
  segmentSize: 8KB
  irregular: 0.6
  founding: true
  constants:
    - snapshotPartBytes=4099
    - streamPartBytes=5000
    - relayedParts=16
    - archivePartBytes=1
    - smallBodyBytes=500
    - deferredBodyBytes=750
    - carriedBodyBytes=5000
    - pulledAheadBytes=1
    - pulledBodies=16
    - recentTransfers=2
    - outcomePiece=3
    - contracts=1
    - trailEntries=32
    - lookupGroupTransactions=7
    - checkpointEntries=7
    - accountBlockWords=64
    - accountBlocksPerSync=1
    - rowCommitBytes=101
    - logBlockBytes=512
    - logBufferBytes=1009
    - rewriteBytes=8192
    - cachedSegments=1
    - singleSyncs=2
    - expiredSegments=2
    - checkpointIntervalMs=50
    - identityIntervalMs=50
    - unreferencedBodyMs=1000
    - catchUpPatienceMs=100
    - versionWaitMs=1000
  closing: true
safety: { liveness: on }
faults:
  - { at: 0s, crash: business-1 }
  - { at: 475ms, restart: business-1 }
  - { at: 0s, crash: business-2 }
  - { at: 475ms, restart: business-2 }
  - { at: 0s, crash: slim-1 }
  - { at: 901ms, restart: slim-1 }
  - { at: 0s, crash: slim-2 }
  - { at: 901ms, restart: slim-2 }
  - { at: 0s, crash: slim-3 }
  - { at: 901ms, restart: slim-3 }
  - { at: 329ms, crash: slim-1, restartAfter: 1ms }
  - { at: 422ms, crash: validator-1, restartAfter: 10ms }
  - { at: 515ms, crash: business-1, restartAfter: 30ms }
  - { at: 608ms, crash: business-2, restartAfter: 10ms }
  - { at: 701ms, crash: slim-2, restartAfter: 10ms }
  - { at: 794ms, crash: validator-2, restartAfter: 1ms }
  - { at: 887ms, crash: validator-3, restartAfter: 1ms }
  - { at: 980ms, crash: slim-3, restartAfter: 10ms }
  - { at: 1443ms, crash: slim-1, restartAfter: 200ms, disk: unsynced, repair: catalog }
  - { at: 1102ms, crash: slim-1, restartAfter: 30ms, disk: unsynced, repair: trail }
  - { at: 847ms, crash: slim-1, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 856ms, diskError: slim-1, requests: syncs, for: 80ms }
  - { at: 937ms, diskError: slim-1, requests: syncs, for: 30ms }
  - { at: 972ms, crash: slim-1, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 1ms, crash: validator-1, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1ms, crash: validator-2, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1ms, crash: business-1, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1ms, crash: slim-1, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1ms, crash: slim-2, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 102ms, diskError: validator-1, requests: syncs, for: 30ms }
  - { at: 102ms, diskError: validator-2, requests: syncs, for: 30ms }
  - { at: 102ms, diskError: validator-3, requests: syncs, for: 30ms }
  - { at: 102ms, diskError: business-1, requests: syncs, for: 30ms }
  - { at: 102ms, diskError: slim-1, requests: syncs, for: 30ms }
  - { at: 102ms, diskError: slim-2, requests: syncs, for: 30ms }
  - { at: 137ms, diskError: validator-1, requests: writes, for: 80ms }
  - { at: 138ms, crash: validator-1, restartAfter: 1ms, disk: torn }
  - { at: 137ms, diskError: validator-2, requests: writes, for: 80ms }
  - { at: 138ms, crash: validator-2, restartAfter: 1ms, disk: torn }
  - { at: 137ms, diskError: validator-3, requests: writes, for: 80ms }
  - { at: 138ms, crash: validator-3, restartAfter: 1ms, disk: torn }
  - { at: 137ms, diskError: business-1, requests: writes, for: 80ms }
  - { at: 138ms, crash: business-1, restartAfter: 1ms, disk: torn }
  - { at: 137ms, diskError: slim-1, requests: writes, for: 80ms }
  - { at: 138ms, crash: slim-1, restartAfter: 1ms, disk: torn }
  - { at: 137ms, diskError: slim-2, requests: writes, for: 80ms }
  - { at: 138ms, crash: slim-2, restartAfter: 1ms, disk: torn }
  - { at: 247ms, stall: validator-1, for: 30ms }
  - { at: 276ms, crash: validator-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 247ms, stall: validator-2, for: 30ms }
  - { at: 276ms, crash: validator-2, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 247ms, stall: validator-3, for: 30ms }
  - { at: 276ms, crash: validator-3, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 247ms, stall: business-1, for: 30ms }
  - { at: 276ms, crash: business-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 247ms, stall: slim-1, for: 30ms }
  - { at: 276ms, crash: slim-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 247ms, stall: slim-2, for: 30ms }
  - { at: 276ms, crash: slim-2, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 1ms, diskError: validator-1, requests: syncs, for: 30ms }
  - { at: 2ms, crash: validator-1, restartAfter: 1ms, disk: torn }
  - { at: 32ms, diskError: validator-1, requests: syncs, for: 80ms }
  - { at: 113ms, stall: validator-1, for: 80ms }
  - { at: 192ms, crash: validator-1, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 1410ms, clock: slim-1, behind: 400d, for: 1590ms }
  - { at: 1410ms, clock: slim-2, behind: 400d, for: 1590ms }
  - { at: 1410ms, clock: business-1, behind: 400d, for: 1590ms }
  - { at: 2293ms, memory: validator-2, take: 89MB, for: 6ms }
  - { at: 2416ms, duplicate: validator-2, share: 0.37, delay: 44ms, for: 4ms }
  - { at: 2.44s, reset: { from: validator-2, to: business-1 } }
  - { at: 2624ms, memory: validator-2, take: 471MB, for: 20ms }
  - { at: 2715ms, memory: validator-2, take: 2MB, for: 15ms }
  - { at: 2722ms, crash: validator-2, restartAfter: 3ms, disk: torn }
  - { at: 2803ms, crash: validator-2, restartAfter: 24ms, disk: wiped }
