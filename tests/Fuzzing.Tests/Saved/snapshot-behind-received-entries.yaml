schema: aurigraph.sim/1
name: seed-10601118
seed: 10601118
warmup: 0s
duration: 3000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 128, memory: 16000MB }
    - { role: business, count: 2, nodes: 1, cores: 2, memory: 1024MB }
network: { nic: 1Gbps, local: { latency: 1ms } }
consensus: { protocol: sequencer, heartbeat: 50ms, retainedEntries: 1, snapshotRate: 2GB }
batching: { policy: waiting, underWay: 3, maxTransactions: 1, maxDelay: 20ms }
storage: { state: memory, checkpointInterval: 200ms, nonces: any, cache: 64MB, writeBuffer: 256KB }
workload:
  accounts: { count: 10, existing: 0.5 }
  stages:
    - { rate: 100/s, for: rest }
  transactionSize: 250B
  submitTo: business
  client: { failover: true }
  mix:
    - { name: kind-1, share: 0.25, size: 250B, cpu: 200us, reads: 1, writes: 3, hot: { accounts: 1, share: 0.7 } }
    - { name: kind-2, share: 0.25 }
    - { name: kind-3, share: 0.25, size: 250B, cpu: 200us, reads: 0, writes: 2, hot: { accounts: 1, share: 0.7 } }
    - { name: kind-4, share: 0.25, size: 88B, cpu: 200us, reads: 3, writes: 0 }
machine: { coreSpeed: 0.5 }
costs: { diskReadIops: 1M/s }
simulation:
  detail: full
  segmentSize: 8KB
  founding: false
  constants:
    - archivePartBytes=1
    - pulledAheadBytes=1
    - keptOutcomes=200
    - contracts=2
    - trailEntries=8
    - lookupGroupTransactions=1
    - rewriteBytes=4096
    - singleSyncs=1
    - expiredSegments=2
    - identityIntervalMs=200
    - catchUpPatienceMs=100
    - stateBufferBytes=2000
  closing: true
node: { applyParallelism: 8 }
safety: { liveness: on }
faults:
  - { at: 572ms, pause: business-1, for: 1500ms }
  - { from: 500ms, every: 300ms, until: 3000ms, isolate: validator-1, for: 150ms }
  - { at: 37ms, transfer: validator-2 }
  - { at: 77ms, slow: validator-2, cpu: 0.69, disk: 0.04, for: 15ms }
  - { at: 240ms, reset: { from: business-1, to: validator-2 } }
  - { at: 384ms, partition: [[validator-4, business-2], [rest]], oneWay: true, for: 30ms }
  - { at: 474ms, partition: [[validator-2, validator-4, validator-5, business-1, business-2], [rest]], for: 105ms }
  - { at: 547ms, partition: [[validator-3, validator-5], [rest]], oneWay: true, for: 26ms }
  - { at: 714ms, link: { from: business-2, to: validator-5 }, latency: 1.7ms, bandwidth: 4670Kbps, for: 581ms }
  - { at: 773ms, partition: [[validator-3, validator-5], [rest]], oneWay: true, for: 484ms }
  - { at: 1074ms, transfer: validator-3 }
  - { at: 1249ms, reset: { from: validator-1, to: validator-4 } }
  - { at: 1324ms, transfer: validator-1 }
  - { at: 1332ms, transfer: validator-1 }
  - { at: 1372ms, partition: [[validator-4, validator-5], [rest]], for: 58ms }
  - { at: 1384ms, partition: [[validator-1, validator-3, business-2], [rest]], oneWay: true, for: 11ms }
  - { at: 1.39s, partition: [[validator-1, validator-4, business-1], [rest]], for: 21ms }
  - { at: 1391ms, partition: [[validator-5, business-2], [rest]], oneWay: true, for: 572ms }
  - { at: 1531ms, reset: { from: validator-4, to: validator-3 } }
  - { at: 1536ms, transfer: validator-3 }
  - { at: 1795ms, transfer: validator-1 }
  - { at: 1798ms, partition: [[business-2], [rest]], for: 771ms }
  - { at: 1972ms, transfer: validator-5 }
  - { at: 1982ms, link: { from: validator-1, to: business-2 }, latency: 40.2ms, oneWay: true, for: 548ms }
  - { at: 1993ms, transfer: validator-1 }
  - { at: 2001ms, reset: { from: business-2, to: validator-3 } }
  - { at: 2208ms, reset: { from: validator-1, to: validator-5 } }
  - { at: 2217ms, slow: leader, disk: 0.37, for: 177ms }
  - { at: 2325ms, partition: [[business-2], [rest]], for: 12ms }
  - { at: 2488ms, link: { from: validator-5, to: validator-2 }, latency: 500us, for: 83ms }
  - { at: 2493ms, partition: [[validator-3, validator-4, business-1], [rest]], oneWay: true, for: 283ms }
  - { at: 2511ms, slow: validator-5, cpu: 0.58, for: 55ms }
  - { at: 2719ms, reset: { from: business-2, to: validator-5 } }
  - { at: 2739ms, transfer: validator-5 }
