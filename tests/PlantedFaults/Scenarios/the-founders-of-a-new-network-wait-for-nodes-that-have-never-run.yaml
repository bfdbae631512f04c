schema: aurigraph.sim/1
name: seed-83
seed: 83
warmup: 0s
duration: 3000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 0.5, memory: 256MB, disk: { size: 151MB } }
    - { role: business, count: 3, nodes: 1, cores: 4, memory: 512MB }
    - { role: slim, count: 2, nodes: 1, cores: 2, memory: 1024MB, disk: { size: 218MB } }
network: { nic: 10Gbps, default: { latency: { distribution: uniform, min: 10us, max: 12000us } } }
consensus:
  electionTimeout: 120ms
  diskStallTimeout: 120ms
  heartbeat: 30ms
  dissemination: leader
  retainedEntries: 4
batching: { maxTransactions: 100000, maxDelay: 20ms }
storage: { state: memory, checkpointInterval: 1s, nonces: any, cache: 1MB, writeBuffer: 16MB, retention: 1s }
workload:
  accounts: { count: 100 }
  stages:
    - { rate: 20/s, for: rest }
  transactionSize: 2000B
  submitTo: business
  client: { protocol: grpc-batch }
  arrival: constant
  retry: { after: 200ms, max: 1 }
  operations: { model: key-value, clients: 2, think: 100ms }
  mix:
    - { name: kind-1, share: 0.25, size: 88B, cpu: 0us, reads: 3, writes: 1 }
    - { name: kind-2, share: 0.25 }
    - { name: kind-3, share: 0.25, size: 250B, cpu: 200us, reads: 3, writes: 0 }
    - { name: kind-4, share: 0.25, size: 88B, cpu: 200us, reads: 1, writes: 2, hot: { accounts: 3, share: 1 } }
costs: { diskReadIops: 1M/s }
simulation:
  detail: full
  segmentSize: 4400B
  irregular: 0.3
  founding: true
  constants:
    - streamPartBytes=6000
    - relayedParts=16
    - smallBodyBytes=1
    - deferredBodyBytes=40000
    - carriedBodyBytes=40000
    - pulledBodies=4
    - pendingReferences=16
    - recentTransfers=2
    - outcomePiece=7
    - trailEntries=32
    - checkpointEntries=1
    - accountBlocksPerSync=1
    - rowCommitBytes=101
    - logBlockBytes=8
    - logBufferBytes=101
    - rewriteBytes=8192
    - cachedSegments=2
    - singleSyncs=2
    - checkpointIntervalMs=200
    - unreferencedBodyMs=1000
    - catchUpPatienceMs=100
    - gapPatienceMs=500
    - versionWaitMs=100
  closing: true
runtime: { startup: 3ms }
node: { applyParallelism: 8 }
safety: { liveness: on }
faults:
  - { at: 511ms, crash: validator-1, restartAfter: 1ms }
  - { at: 511ms, crash: validator-2, restartAfter: 1ms }
  - { at: 511ms, crash: validator-3, restartAfter: 1ms }
  - { at: 0s, crash: business-1 }
  - { at: 524ms, restart: business-1 }
  - { at: 0s, crash: business-2 }
  - { at: 524ms, restart: business-2 }
  - { at: 0s, crash: business-3 }
  - { at: 524ms, restart: business-3 }
  - { at: 0s, crash: slim-1 }
  - { at: 0s, crash: slim-2 }
  - { at: 1197ms, crash: slim-1, restartAfter: 200ms, disk: kept, repair: segment }
  - { at: 1551ms, crash: slim-1, restartAfter: 1ms, disk: kept, repair: protocol }
  - { at: 1930ms, crash: slim-1, restartAfter: 1ms, disk: kept, repair: segment }
  - { at: 1531ms, crash: slim-2, restartAfter: 1ms, disk: kept, repair: catalog }
  - { at: 39ms, stall: validator-1, for: 250ms }
  - { at: 119ms, crash: validator-1, restartAfter: 10ms, crashes: 1, disk: torn }
  - { at: 39ms, stall: validator-3, for: 80ms }
  - { at: 119ms, crash: validator-3, restartAfter: 60ms, crashes: 2, disk: torn }
  - { at: 39ms, stall: business-1, for: 250ms }
  - { at: 119ms, crash: business-1, restartAfter: 10ms, crashes: 1, disk: torn }
  - { at: 565ms, isolate: leader, for: 240ms }
  - { at: 300ms, pause: slim-1, for: 1500ms }
  - { from: 500ms, every: 120ms, until: 3000ms, isolate: business-1, for: 60ms }
  - { at: 1ms, clock: slim-1, ahead: 31d, for: 1930ms }
  - { at: 1ms, clock: slim-2, ahead: 31d, for: 1930ms }
  - { at: 1ms, clock: validator-1, ahead: 31d, for: 1930ms }
  - { at: 130ms, slow: validator-3, cpu: 0.52, for: 64ms }
  - { at: 149ms, partition: [[validator-1, validator-2, slim-2], [rest]], for: 34ms }
  - { at: 235ms, diskError: validator-3, requests: writes, for: 3ms }
  - { at: 248ms, slow: validator-3, disk: 0.61, for: 1ms }
  - { at: 251ms, stall: validator-3, for: 4ms }
  - { at: 267ms, stall: slim-2, for: 2ms }
  - { at: 346ms, stall: validator-3, for: 3ms }
  - { at: 354ms, partition: [[validator-1, business-1, slim-1, slim-2], [rest]], for: 17ms }
  - { at: 418ms, partition: [[validator-3, business-1, business-2, business-3], [rest]], oneWay: true, for: 13ms }
  - { at: 587ms, slow: business-1, disk: 0.33, for: 2ms }
  - { at: 612ms, stall: validator-3, for: 47ms }
  - { at: 688ms, partition: [[validator-1, validator-2, business-3, slim-2], [rest]], for: 1ms }
  - { at: 753ms, partition: [[validator-1, validator-2, business-1, slim-2], [rest]], for: 66ms }
  - { at: 756ms, partition: [[validator-1, validator-2], [rest]], for: 10ms }
  - { at: 826ms, partition: [[validator-1, validator-2, validator-3, slim-1], [rest]], oneWay: true, for: 2ms }
  - { at: 888ms, slow: validator-1, disk: 0.91, for: 18ms }
  - { at: 890ms, partition: [[validator-2, validator-3, business-2, slim-1, slim-2], [rest]], for: 1ms }
  - { at: 946ms, diskError: validator-3, requests: syncs, for: 1ms }
  - { at: 1035ms, diskError: validator-3, requests: writes, for: 2ms }
  - { at: 1142ms, partition: [[validator-2], [rest]], oneWay: true, for: 20ms }
  - { at: 1151ms, partition: [[business-1], [rest]], for: 22ms }
  - { at: 1253ms, diskError: leader, requests: reads, for: 2ms }
  - { at: 1274ms, stall: slim-2, for: 72ms }
  - { at: 1325ms, diskError: leader, requests: reads, for: 1ms }
  - { at: 1362ms, partition: [[validator-1, business-2, business-3], [rest]], for: 5ms }
  - { at: 1.45s, partition: [[validator-2], [rest]], for: 5ms }
  - { at: 1488ms, stall: slim-container-2, for: 3ms }
  - { at: 1506ms, stall: leader, for: 3ms }
  - { at: 1529ms, partition: [[business-2, slim-1, slim-2], [rest]], for: 6ms }
  - { at: 1571ms, partition: [[validator-2, business-2, business-3], [rest]], for: 27ms }
  - { at: 1603ms, stall: validator-1, for: 10ms }
  - { at: 1639ms, stall: validator-3, for: 2ms }
  - { at: 1645ms, partition: [[validator-2, business-3], [rest]], oneWay: true, for: 1ms }
  - { at: 1765ms, stall: validator-2, for: 4ms }
  - { at: 1.79s, stall: leader, for: 23ms }
  - { at: 1791ms, slow: validator-container-3, cpu: 0.02, disk: 0.61, for: 14ms }
  - { at: 1823ms, stall: validator-1, for: 1ms }
  - { at: 1854ms, slow: leader, cpu: 0.4, disk: 0.51, for: 3ms }
  - { at: 1892ms, partition: [[validator-1, validator-2, business-3], [rest]], oneWay: true, for: 36ms }
  - { at: 2008ms, stall: validator-2, for: 56ms }
  - { at: 2103ms, diskError: validator-2, requests: syncs, for: 4ms }
  - { at: 2105ms, diskError: validator-1, requests: reads, for: 45ms }
  - { at: 2137ms, stall: leader, for: 1ms }
  - { at: 2176ms, partition: [[validator-3], [rest]], for: 3ms }
  - { at: 2251ms, slow: validator-2, disk: 0.25, for: 85ms }
  - { at: 2256ms, diskError: validator-1, requests: writes, for: 1ms }
  - { at: 2465ms, slow: business-3, cpu: 0.46, for: 18ms }
  - { at: 2466ms, partition: [[validator-1], [rest]], for: 54ms }
  - { at: 2506ms, stall: leader, for: 1ms }
  - { at: 2509ms, stall: validator-3, for: 1ms }
  - { at: 2.54s, stall: validator-container-3, for: 21ms }
  - { at: 2579ms, slow: leader, cpu: 0.12, disk: 0.15, for: 22ms }
  - { at: 2614ms, slow: validator-2, cpu: 0.42, disk: 0.86, for: 2ms }
  - { at: 2621ms, partition: [[validator-3, business-2, business-3], [rest]], for: 3ms }
  - { at: 2636ms, stall: validator-2, for: 16ms }
  - { at: 2688ms, partition: [[validator-1, business-1, business-3], [rest]], for: 2ms }
  - { at: 2702ms, diskError: validator-container-3, requests: reads, for: 17ms }
  - { at: 2.71s, stall: validator-2, for: 58ms }
  - { at: 2795ms, diskError: validator-3, requests: syncs, for: 55ms }
  - { at: 2.8s, slow: validator-2, cpu: 0.25, for: 1ms }
  - { at: 2891ms, slow: leader, disk: 0.03, for: 89ms }
  - { at: 2904ms, slow: leader, disk: 0.95, for: 46ms }
  - { at: 2915ms, slow: leader, cpu: 0.22, disk: 0.47, for: 8ms }
