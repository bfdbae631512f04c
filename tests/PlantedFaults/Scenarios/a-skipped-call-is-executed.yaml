schema: aurigraph.sim/1
name: seed-7
seed: 7
application: trial-records
workload:
  records: { existing: 2 }
  accounts: { count: 100 }
  stages:
    - { rate: 20/s, for: rest }
  transactionSize: 250B
  submitTo: business
  imbalance: { zipf: 1 }
  client: { protocol: http }
  retry: { after: 10ms, max: 1, timeout: 300ms }
  queries: { perTransaction: 2 }
simulation:
  changedCalls: 0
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
    - identityIntervalMs=200
    - unreferencedBodyMs=1000
    - catchUpPatienceMs=100
    - versionWaitMs=1000
    - stateBufferBytes=20000
    - streamWindowBytes=7000
  closing: true
execution: { skippedCalls: [{ entry: 6, position: 0 }] }
warmup: 0s
duration: 3000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 512MB, disk: { size: 204MB }, host: host-0, cpuLimit: quota }
    - { role: business, count: 2, nodes: 1, cores: 4, memory: 512MB, storage: { cache: 64MB, writeBuffer: 32MB, writeBuffers: 1 }, node: { threads: 2 }, host: host-1 }
  hosts:
    - { id: host-0, cores: 6, memory: 1536MB, smtYield: 0.6, disk: { bandwidth: 8GB/s, syncLatency: 100us, readLatency: 40us, queueDepth: 32, size: 610MB } }
    - { id: host-1, cores: 8, memory: 1024MB, disk: { syncLatency: 100us, readIops: 60K/s, readLatency: 100us } }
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
batching: { maxTransactions: 20, maxDelay: 2ms, maxBytes: 15750B, window: 1000B }
crypto: { scheme: none }
mempool: { maxBytes: 5250B }
storage:
  state: memory
  checkpointInterval: 1s
  nonces: ordered
  cache: 32MB
  writeBuffer: 32MB
  compression: none
  accountSize: 42B
node: { applyParallelism: 16 }
runtime: { startup: 200ms, pauses: { every: 300ms, length: 1ms } }
machine: { coreSpeed: 0.5, cryptoSpeed: 0.25 }
costs: { diskSyncLatency: 2ms, diskBandwidth: 8GB/s, diskReadIops: 1M/s, diskReadLatency: 40us }
safety: { liveness: on }
faults:
  - { at: 0s, crash: business-1 }
  - { at: 475ms, restart: business-1 }
  - { at: 0s, crash: business-2 }
  - { at: 475ms, restart: business-2 }
  - { at: 1166ms, crash: business-2, restartAfter: 1ms, disk: unsynced, repair: foreign }
  - { at: 2661ms, crash: business-1, restartAfter: 1ms, disk: kept, repair: foreign }
  - { at: 570ms, crash: business-2, restartAfter: 1ms, repair: results }
  - { at: 2570ms, stall: business-1, for: 80ms }
  - { at: 2650ms, crash: business-1, restartAfter: 10ms, crashes: 1, disk: torn }
  - { at: 2278ms, crash: validator-3, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 2198ms, stall: business-1, for: 80ms }
  - { at: 2278ms, crash: business-1, restartAfter: 60ms, crashes: 1, disk: torn }
  - { at: 238ms, crash: validator-1, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 238ms, crash: validator-2, restartAfter: 10ms, crashes: 2, disk: torn }
  - { at: 238ms, crash: business-1, restartAfter: 1ms, crashes: 2, disk: kept }
  - { at: 695ms, crash: business-1, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 1677ms, isolate: leader, for: 240ms }
  - { at: 2012ms, isolate: leader, for: 480ms }
  - { at: 588ms, crash: validator-1, restartAfter: 13000ms }
  - { at: 1588ms, crash: validator-2, restartAfter: 24000ms }
  - { at: 1088ms, partition: [[validator-2], [business-1, business-2]], for: 1000ms }
  - { at: 847ms, crash: validator-1, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 856ms, diskError: validator-1, requests: syncs, for: 80ms }
  - { at: 937ms, diskError: validator-1, requests: syncs, for: 30ms }
  - { at: 972ms, crash: validator-1, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 1ms, crash: validator-1, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1ms, crash: validator-2, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1ms, crash: business-1, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 102ms, diskError: validator-1, requests: syncs, for: 30ms }
  - { at: 102ms, diskError: validator-2, requests: syncs, for: 30ms }
  - { at: 102ms, diskError: validator-3, requests: syncs, for: 30ms }
  - { at: 102ms, diskError: business-1, requests: syncs, for: 30ms }
  - { at: 137ms, diskError: validator-1, requests: writes, for: 80ms }
  - { at: 138ms, crash: validator-1, restartAfter: 1ms, disk: torn }
  - { at: 137ms, diskError: validator-2, requests: writes, for: 80ms }
  - { at: 138ms, crash: validator-2, restartAfter: 1ms, disk: torn }
  - { at: 137ms, diskError: validator-3, requests: writes, for: 80ms }
  - { at: 138ms, crash: validator-3, restartAfter: 1ms, disk: torn }
  - { at: 137ms, diskError: business-1, requests: writes, for: 80ms }
  - { at: 138ms, crash: business-1, restartAfter: 1ms, disk: torn }
  - { at: 247ms, stall: validator-1, for: 30ms }
  - { at: 276ms, crash: validator-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 247ms, stall: validator-2, for: 30ms }
  - { at: 276ms, crash: validator-2, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 247ms, stall: validator-3, for: 30ms }
  - { at: 276ms, crash: validator-3, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 247ms, stall: business-1, for: 30ms }
  - { at: 276ms, crash: business-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 1ms, crash: validator-3, restartAfter: 5ms, crashes: 1, disk: restored }
  - { at: 7ms, stall: validator-3, for: 80ms }
  - { at: 86ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 1410ms, clock: business-1, behind: 400d, for: 1590ms }
  - { at: 165ms, reset: { from: validator-1, to: validator-3 } }
  - { at: 179ms, duplicate: validator-3, delay: 11ms, for: 4ms }
  - { at: 289ms, reset: { from: business-1, to: business-2 } }
  - { at: 290ms, link: { from: validator-1, to: validator-2 }, latency: 8.2ms, bandwidth: 920Kbps, for: 1ms }
  - { at: 367ms, link: { from: validator-3, to: validator-1 }, loss: 0.67, bandwidth: 90Kbps, for: 7ms }
  - { at: 509ms, reset: { from: validator-1, to: business-2 } }
  - { at: 535ms, reset: { from: validator-3, to: validator-1 } }
  - { at: 622ms, reset: { from: business-1, to: validator-1 } }
  - { at: 716ms, reset: { from: validator-1, to: business-2 } }
  - { at: 889ms, duplicate: validator-container-1, delay: 2ms, for: 9ms }
  - { at: 941ms, reset: { from: validator-2, to: validator-3 } }
  - { at: 1069ms, reset: { from: validator-1, to: validator-2 } }
  - { at: 1087ms, duplicate: validator-1, delay: 83ms, for: 20ms }
  - { at: 1162ms, reset: { from: validator-2, to: business-2 } }
  - { at: 1285ms, duplicate: leader, share: 0.37, delay: 2ms, for: 67ms }
  - { at: 1396ms, link: { from: validator-2, to: validator-1 }, loss: 0.7, bandwidth: 150Kbps, for: 7ms }
  - { at: 1418ms, reset: { from: validator-1, to: validator-3 } }
  - { at: 1651ms, link: { from: validator-2, to: validator-1 }, loss: 0.02, for: 1ms }
  - { at: 1955ms, duplicate: validator-1, delay: 14ms, for: 2ms }
  - { at: 1986ms, reset: { from: validator-1, to: validator-2 } }
  - { at: 1987ms, duplicate: validator-2, delay: 3ms, for: 9ms }
  - { at: 2005ms, reset: { from: business-2, to: validator-2 } }
  - { at: 2105ms, link: { from: business-2, to: validator-1 }, loss: 0.15, bandwidth: 48430Kbps, oneWay: true, for: 6ms }
  - { at: 2136ms, reset: { from: business-1, to: validator-3 } }
  - { at: 2148ms, duplicate: leader, share: 0.71, delay: 10ms, for: 3ms }
  - { at: 2227ms, link: { from: business-2, to: validator-2 }, loss: 0.13, for: 43ms }
  - { at: 2236ms, duplicate: validator-3, delay: 2ms, for: 2ms }
  - { at: 2244ms, reset: { from: business-1, to: validator-3 } }
  - { at: 2247ms, duplicate: validator-2, share: 0.4, for: 12ms }
  - { at: 2367ms, link: { from: validator-2, to: validator-3 }, bandwidth: 10Kbps, for: 2ms }
  - { at: 2393ms, reset: { from: business-1, to: validator-3 } }
  - { at: 2419ms, reset: { from: validator-1, to: business-2 } }
  - { at: 2745ms, duplicate: leader, delay: 2ms, for: 2ms }
  - { at: 2.75s, reset: { from: validator-3, to: business-2 } }
  - { at: 2876ms, link: { from: validator-2, to: validator-3 }, latency: 500us, for: 24ms }
  - { at: 2948ms, reset: { from: business-1, to: validator-3 } }
  - { at: 2949ms, link: { from: validator-3, to: business-1 }, bandwidth: 17640Kbps, for: 5ms }
  - { at: 2966ms, link: { from: business-1, to: validator-2 }, loss: 0.23, bandwidth: 1250Kbps, for: 1ms }
