schema: aurigraph.sim/1
name: seed-114
seed: 114
warmup: 0s
duration: 3000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 128, memory: 24832MB, node: { threads: 64 }, host: host-0 }
    - { role: business, count: 2, nodes: 1, cores: 49, memory: 24832MB, disk: { size: 16519MB }, host: host-1 }
  onMemoryLimit: reject
  hosts:
    - { id: host-0, cores: 128, memory: 124160MB, disk: { size: 82592MB } }
    - { id: host-1, cores: 98, memory: 49664MB, smtYield: 0.6 }
network: { nic: 10Gbps, default: { latency: 1200us } }
consensus:
  electionTimeout: { min: 120ms, max: 240ms }
  leaseReads: true
  heartbeat: 30ms
  dissemination: leader
  maxAppendBytes: 20KB
batching: { maxTransactions: 100000, maxDelay: 2ms }
storage: { nonces: any, cache: 1MB, writeBuffer: 4096MB, writeBuffers: 4, accountSize: 42B }
workload:
  accounts: { count: 10 }
  stages:
    - { rate: 100/s, for: 1500ms }
    - { rate: 0/s, for: rest }
  transactionSize: 250B
  submitTo: business
  client: { failover: true }
runtime: { startup: 10ms }
costs: { diskBandwidth: 500MB/s, diskReadBandwidth: 8GB/s, diskReadLatency: 100us }
simulation:
  detail: full
  segmentSize: 30KB
  irregular: 0.1
  founding: true
  constants:
    - snapshotPartBytes=1021
    - streamPartBytes=5000
    - relayedParts=4
    - archivePartBytes=750
    - smallBodyBytes=1
    - carriedBodyBytes=5000
    - pulledAheadBytes=1
    - pulledBodies=16
    - pendingReferences=4
    - keptOutcomes=50
    - contracts=2
    - trailEntries=32
    - lookupGroupTransactions=3
    - checkpointEntries=7
    - accountBlockWords=64
    - accountBlocksPerSync=2
    - rowCommitBytes=37
    - logBlockBytes=8
    - logBufferBytes=101
    - scanBufferBytes=101
    - rewriteBytes=8192
    - spareSegments=1
    - cachedSegments=2
    - expiredSegments=1
    - identityIntervalMs=50
    - unreferencedBodyMs=1000
    - catchUpPatienceMs=100
    - gapPatienceMs=500
    - versionWaitMs=1000
  closing: true
safety: { liveness: on }
faults:
  - { at: 634ms, crash: validator-1, restartAfter: 1ms }
  - { at: 634ms, crash: validator-2, restartAfter: 1ms }
  - { at: 634ms, crash: validator-3, restartAfter: 1ms }
  - { at: 634ms, crash: validator-4, restartAfter: 1ms }
  - { at: 634ms, crash: validator-5, restartAfter: 1ms }
  - { at: 1905ms, stall: validator-1, for: 80ms }
  - { at: 1984ms, crash: validator-1, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 1995ms, crash: validator-1, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 2100ms, crash: validator-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 797ms, stall: validator-5, for: 80ms }
  - { at: 876ms, crash: validator-5, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 912ms, stall: validator-5, for: 30ms }
  - { at: 941ms, crash: validator-5, restartAfter: 1ms, crashes: 1, disk: restored }
  - { at: 1043ms, crash: validator-5, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 115ms, pause: business-1, for: 7ms }
  - { at: 159ms, transfer: validator-4 }
  - { at: 233ms, transfer: validator-5 }
  - { at: 274ms, transfer: validator-4 }
  - { at: 294ms, transfer: validator-4 }
  - { at: 337ms, transfer: validator-5 }
  - { at: 400ms, transfer: validator-3 }
  - { at: 421ms, transfer: validator-4 }
  - { at: 438ms, transfer: validator-4 }
  - { at: 459ms, crash: business-2, restartAfter: 1ms, disk: torn }
  - { at: 515ms, transfer: validator-2 }
  - { at: 650ms, transfer: validator-3 }
  - { at: 686ms, transfer: validator-3 }
  - { at: 703ms, transfer: validator-4 }
  - { at: 704ms, transfer: validator-5 }
  - { at: 726ms, transfer: validator-5 }
  - { at: 774ms, transfer: validator-5 }
  - { at: 817ms, pause: business-1, for: 2ms }
  - { at: 845ms, transfer: validator-4 }
  - { at: 1001ms, transfer: validator-2 }
  - { at: 1036ms, transfer: validator-2 }
  - { at: 1041ms, transfer: validator-5 }
  - { at: 1146ms, transfer: validator-2 }
  - { at: 1171ms, transfer: validator-2 }
  - { at: 1181ms, transfer: validator-3 }
  - { at: 1266ms, transfer: validator-1 }
  - { at: 1271ms, transfer: validator-1 }
  - { at: 1273ms, transfer: validator-1 }
  - { at: 1303ms, crash: business-container-1, restartAfter: 72ms, disk: kept }
  - { at: 1313ms, transfer: validator-2 }
  - { at: 1372ms, duplicate: business-2, share: 0.35, delay: 92ms, for: 4ms }
  - { at: 1408ms, transfer: validator-2 }
  - { at: 1463ms, transfer: validator-2 }
  - { at: 1494ms, pause: business-2, for: 77ms }
  - { at: 1.52s, transfer: validator-5 }
  - { at: 1532ms, transfer: validator-2 }
  - { at: 1537ms, transfer: validator-5 }
  - { at: 1.59s, transfer: validator-4 }
  - { at: 1611ms, duplicate: business-1, for: 3ms }
  - { at: 1613ms, link: { from: business-1, to: validator-1 }, latency: 3.5ms, for: 13ms }
  - { at: 1645ms, transfer: validator-5 }
  - { at: 1.71s, transfer: validator-1 }
  - { at: 1.73s, transfer: validator-3 }
  - { at: 1731ms, duplicate: business-container-1, share: 0.84, delay: 7ms, for: 1ms }
  - { at: 1828ms, transfer: validator-5 }
  - { at: 1901ms, partition: [[validator-1, validator-5, business-1], [rest]], for: 22ms }
  - { at: 1.97s, pause: validator-1, for: 2ms }
  - { at: 2029ms, duplicate: validator-5, delay: 9ms, for: 5ms }
  - { at: 2038ms, partition: [[validator-5, business-1], [rest]], for: 6ms }
  - { at: 2087ms, transfer: validator-4 }
  - { at: 2172ms, partition: [[validator-1, validator-5, business-2], [rest]], for: 36ms }
  - { at: 2313ms, partition: [[validator-2, validator-3, validator-4, business-2], [rest]], for: 28ms }
  - { at: 2361ms, transfer: validator-1 }
  - { at: 2395ms, transfer: validator-4 }
  - { at: 2402ms, duplicate: validator-container-1, share: 0.28, delay: 5ms, for: 35ms }
  - { at: 2.43s, transfer: validator-3 }
  - { at: 2444ms, partition: [[validator-5, business-2], [rest]], for: 6ms }
  - { at: 2473ms, pause: business-container-1, for: 10ms }
  - { at: 2548ms, partition: [[validator-1, validator-2, validator-3, validator-4], [rest]], for: 34ms }
  - { at: 2.61s, link: { from: validator-5, to: validator-1 }, loss: 0.1, bandwidth: 13960Kbps, for: 12ms }
  - { at: 2.64s, partition: [[validator-5, business-2], [rest]], for: 35ms }
  - { at: 2827ms, duplicate: business-1, delay: 54ms, for: 28ms }
  - { at: 2836ms, partition: [[validator-1], [rest]], for: 6ms }
  - { at: 2857ms, transfer: validator-1 }
  - { at: 2879ms, link: { from: validator-1, to: validator-3 }, loss: 0.76, bandwidth: 10Kbps, for: 2ms }
  - { at: 2919ms, transfer: validator-4 }
  - { at: 2933ms, link: { from: validator-5, to: validator-3 }, latency: 4.4ms, bandwidth: 43460Kbps, oneWay: true, for: 15ms }
  - { at: 2937ms, link: { from: validator-5, to: validator-4 }, latency: 1.7ms, bandwidth: 540Kbps, for: 10ms }
