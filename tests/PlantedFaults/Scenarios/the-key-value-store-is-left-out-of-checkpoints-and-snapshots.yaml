schema: aurigraph.sim/1
name: seed-1
seed: 1
warmup: 0s
duration: 3000ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 13056MB, storage: { cache: 64MB } }
    - { role: business, count: 3, nodes: 1, cores: 2, memory: 512MB, storage: { writeBuffer: 32MB } }
    - { role: slim, count: 4, nodes: 1, cores: 128, memory: 13056MB }
network: { nic: 25Gbps, local: { latency: 1us } }
consensus:
  electionTimeout: { min: 50ms, max: 150ms }
  preVote: false
  leaseReads: true
  diskStallTimeout: 50ms
  heartbeat: 12ms
  maxInflightAppends: 8
  maxAppendEntries: 20
  maxUncommittedBytes: 5GB
  snapshotRate: 200KB
batching: { policy: waiting, underWay: 1, maxTransactions: 1, maxDelay: 2ms }
observers: { dissemination: tree, fanOut: 3 }
storage: { nonces: any, cache: 32MB, writeBuffer: 4096MB, retention: 30d }
workload:
  accounts: { count: 10, skew: { zipf: 2 } }
  stages:
    - { rate: 100/s, for: rest }
  transactionSize: 64B
  submitTo: business
  client: { failover: true }
  arrival: { closed: { clients: 50, think: 30ms, timeout: 1000ms } }
  operations: { model: register, clients: 3, think: 50ms }
crypto: { verify: every-container }
costs: { diskReadIops: 1M/s }
simulation:
  detail: full
  segmentSize: 1KB
  irregular: 0.3
  founding: false
  constants:
    - snapshotPartBytes=4099
    - streamPartBytes=192
    - relayedParts=4
    - archivePartBytes=1280
    - smallBodyBytes=1
    - carriedBodyBytes=1
    - pulledAheadBytes=1
    - pulledBodies=4
    - recentTransfers=2
    - keptOutcomes=5
    - contracts=1
    - trailEntries=32
    - lookupGroupTransactions=7
    - rowCommitBytes=101
    - logBlockBytes=512
    - logBufferBytes=37
    - scanBufferBytes=37
    - rewriteBytes=4096
    - spareSegments=1
    - cachedSegments=2
    - singleSyncs=1
    - expiredSegments=1
    - checkpointIntervalMs=50
    - identityIntervalMs=50
    - unreferencedBodyMs=1000
    - catchUpPatienceMs=1000
    - gapPatienceMs=500
    - versionWaitMs=100
  closing: true
runtime: { startup: 3ms }
safety: { liveness: on }
faults:
  - { at: 2706ms, crash: slim-2, restartAfter: 1ms, disk: kept, repair: catalog }
  - { at: 2690ms, crash: validator-2, restartAfter: 200ms, disk: unsynced, repair: state }
  - { at: 1339ms, diskError: validator-1, requests: syncs, for: 80ms }
  - { at: 1449ms, crash: validator-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 240ms, stall: validator-1, for: 30ms }
  - { at: 269ms, crash: validator-1, restartAfter: 5ms, crashes: 1, disk: restored }
  - { at: 240ms, stall: validator-2, for: 30ms }
  - { at: 269ms, crash: validator-2, restartAfter: 5ms, crashes: 1, disk: restored }
  - { at: 240ms, stall: validator-3, for: 30ms }
  - { at: 269ms, crash: validator-3, restartAfter: 5ms, crashes: 1, disk: restored }
  - { at: 240ms, stall: business-1, for: 30ms }
  - { at: 269ms, crash: business-1, restartAfter: 5ms, crashes: 1, disk: restored }
  - { at: 240ms, stall: slim-1, for: 30ms }
  - { at: 269ms, crash: slim-1, restartAfter: 5ms, crashes: 1, disk: restored }
  - { at: 240ms, stall: slim-2, for: 30ms }
  - { at: 269ms, crash: slim-2, restartAfter: 5ms, crashes: 1, disk: restored }
  - { at: 276ms, clock: validator-1, ahead: 2s, for: 50ms }
  - { at: 276ms, clock: validator-2, ahead: 2s, for: 50ms }
  - { at: 276ms, clock: validator-3, ahead: 2s, for: 50ms }
  - { at: 276ms, clock: business-1, ahead: 2s, for: 50ms }
  - { at: 276ms, clock: slim-1, ahead: 2s, for: 50ms }
  - { at: 276ms, clock: slim-2, ahead: 2s, for: 50ms }
  - { at: 277ms, stall: validator-1, for: 30ms }
  - { at: 306ms, crash: validator-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 277ms, stall: validator-2, for: 30ms }
  - { at: 306ms, crash: validator-2, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 277ms, stall: validator-3, for: 30ms }
  - { at: 306ms, crash: validator-3, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 277ms, stall: business-1, for: 30ms }
  - { at: 306ms, crash: business-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 277ms, stall: slim-1, for: 30ms }
  - { at: 306ms, crash: slim-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 277ms, stall: slim-2, for: 30ms }
  - { at: 306ms, crash: slim-2, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 1ms, clock: slim-1, behind: 400d, for: 1190ms }
  - { at: 1ms, clock: slim-2, behind: 400d, for: 1190ms }
  - { at: 1ms, clock: business-1, behind: 400d, for: 1190ms }
  - { at: 56ms, transfer: validator-1 }
  - { at: 152ms, diskError: slim-container-3, requests: reads, for: 25ms }
  - { at: 154ms, duplicate: slim-container-2, delay: 1ms, for: 1ms }
  - { at: 158ms, transfer: validator-3 }
  - { at: 164ms, reset: { from: slim-4, to: slim-3 } }
  - { at: 247ms, isolate: slim-container-3, direction: inbound, for: 1ms }
  - { at: 272ms, isolate: business-container-2, direction: both, for: 18ms }
  - { at: 276ms, transfer: validator-2 }
  - { at: 336ms, pause: slim-1, for: 18ms }
  - { at: 401ms, reset: { from: slim-3, to: validator-1 } }
  - { at: 409ms, pause: slim-2, for: 83ms }
  - { at: 474ms, transfer: validator-3 }
  - { at: 519ms, transfer: validator-1 }
  - { at: 578ms, transfer: validator-1 }
  - { at: 613ms, transfer: validator-2 }
  - { at: 648ms, stall: slim-2, for: 1ms }
  - { at: 680ms, reset: { from: slim-2, to: slim-3 } }
  - { at: 723ms, memory: slim-3, take: 1MB, for: 4ms }
  - { at: 771ms, duplicate: slim-container-4, share: 0.91, delay: 6ms, for: 8ms }
  - { at: 809ms, reset: { from: slim-3, to: slim-4 } }
  - { at: 817ms, partition: [[validator-1, validator-2, validator-3, business-2, slim-3], [rest]], for: 12ms }
  - { at: 849ms, isolate: business-1, direction: inbound, for: 1ms }
  - { at: 937ms, transfer: validator-1 }
  - { at: 983ms, transfer: validator-2 }
  - { at: 1051ms, reset: { from: slim-1, to: validator-1 } }
  - { at: 1164ms, pause: business-container-3, for: 1ms }
  - { at: 1175ms, transfer: validator-2 }
  - { at: 1214ms, partition: [[slim-2, slim-4], [rest]], for: 3ms }
  - { at: 1238ms, memory: slim-container-4, take: 25MB, for: 8ms }
  - { at: 1239ms, partition: [[slim-2, slim-4], [rest]], for: 54ms }
  - { at: 1259ms, partition: [[validator-1, validator-2, validator-3, business-2], [rest]], for: 8ms }
  - { at: 1294ms, transfer: validator-1 }
  - { at: 1415ms, reset: { from: slim-3, to: validator-1 } }
  - { at: 1468ms, memory: validator-1, take: 1MB, for: 8ms }
  - { at: 1482ms, partition: [[slim-2], [rest]], for: 2ms }
  - { at: 1.49s, diskError: validator-1, requests: writes, for: 4ms }
  - { at: 1542ms, diskError: validator-container-1, requests: reads, for: 66ms }
  - { at: 1555ms, partition: [[validator-1, business-1, business-3, slim-3, slim-4], [rest]], for: 1ms }
  - { at: 1727ms, memory: slim-container-4, take: 17MB, for: 90ms }
  - { at: 1728ms, reset: { from: validator-1, to: validator-2 } }
  - { at: 1776ms, transfer: validator-1 }
  - { at: 1815ms, duplicate: business-container-2, share: 0.25, delay: 2ms, for: 2ms }
  - { at: 1861ms, duplicate: slim-3, delay: 22ms, for: 1ms }
  - { at: 1903ms, partition: [[slim-4], [rest]], oneWay: true, for: 18ms }
  - { at: 1937ms, isolate: slim-2, direction: both, for: 15ms }
  - { at: 1986ms, reset: { from: slim-4, to: validator-1 } }
  - { at: 2032ms, partition: [[business-2, slim-2, slim-4], [rest]], for: 17ms }
  - { at: 2099ms, stall: slim-1, for: 1ms }
  - { at: 2111ms, transfer: validator-2 }
  - { at: 2137ms, pause: business-3, for: 4ms }
  - { at: 2162ms, transfer: validator-1 }
  - { at: 2223ms, isolate: business-2, direction: inbound, for: 7ms }
  - { at: 2225ms, transfer: validator-2 }
  - { at: 2339ms, stall: business-container-3, for: 1ms }
  - { at: 2365ms, isolate: slim-2, direction: outbound, for: 1ms }
  - { at: 2544ms, crash: validator-2, restartAfter: 14ms, disk: unsynced }
  - { at: 2577ms, diskError: validator-2, requests: syncs, for: 84ms }
  - { at: 2596ms, crash: validator-2, restartAfter: 1ms, disk: wiped }
  - { at: 2628ms, reset: { from: business-2, to: validator-1 } }
  - { at: 2706ms, reset: { from: business-3, to: business-1 } }
  - { at: 2708ms, memory: slim-4, take: 200MB, for: 1ms }
  - { at: 2744ms, transfer: validator-3 }
  - { at: 2796ms, diskError: validator-2, requests: writes, for: 1ms }
  - { at: 2857ms, diskError: slim-3, requests: syncs, for: 85ms }
  - { at: 2902ms, stall: slim-container-4, for: 1ms }
  - { at: 2926ms, pause: slim-1, for: 22ms }
  - { at: 2938ms, pause: validator-2, for: 1ms }
  - { at: 2.98s, isolate: slim-3, direction: inbound, for: 1ms }
