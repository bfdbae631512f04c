schema: aurigraph.sim/1
name: seed-243
seed: 243
warmup: 0s
duration: 2000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 6, nodes: 1, cores: 4, memory: 512MB }
    - { role: business, count: 1, nodes: 1, cores: 1, memory: 512MB, storage: { cache: 8MB, writeBuffers: 3 } }
network: { nic: 100Gbps, peerBuffer: 1MB }
consensus: { electionTimeout: 120ms, preVote: false, heartbeat: 40ms, appendDelay: 5ms }
batching: { policy: waiting, underWay: 3, maxTransactions: 100, maxDelay: 150ms }
storage:
  nonces: any
  engine: memory
  cache: 64MB
  writeBuffer: 32MB
  writeBuffers: 1
  writeAmplification: 1
  retention: 200ms
workload:
  accounts: { count: 1000, skew: { zipf: 2 } }
  stages:
    - { rate: 50/s, for: rest }
  transactionSize: 2000B
  submitTo: business
  imbalance: { zipf: 1 }
  retry: { after: 10ms, max: 1 }
  operations: { model: register, clients: 2, think: 50ms }
  mix:
    - { name: kind-1, share: 0.25, size: 600B, cpu: 200us, reads: 3, writes: 1 }
    - { name: kind-2, share: 0.25 }
    - { name: kind-3, share: 0.25, size: 88B, cpu: 100us, reads: 3, writes: 0 }
    - { name: kind-4, share: 0.25, size: 250B, cpu: 200us, reads: 3, writes: 3, hot: { accounts: 1, share: 0.3 } }
machine: { coreSpeed: 4 }
costs: { diskReadIops: 60K/s, diskReadLatency: 40us }
simulation: { detail: full, segmentSize: 8KB, irregular: 0.3 }
node: { applyParallelism: 8 }
safety: { liveness: on }
faults:
  - { at: 1209ms, stall: validator-1, for: 250ms }
  - { at: 1289ms, crash: validator-1, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1289ms, crash: validator-2, restartAfter: 1ms, crashes: 1, disk: kept }
  - { at: 1289ms, crash: validator-6, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 1289ms, crash: business-1, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 276ms, isolate: leader, for: 480ms }
  - { at: 1158ms, crash: validator-1, restartAfter: 60ms, crashes: 1, disk: torn }
  - { at: 1078ms, stall: validator-2, for: 250ms }
  - { at: 1158ms, crash: validator-2, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1158ms, crash: validator-4, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1078ms, stall: business-1, for: 80ms }
  - { at: 1158ms, crash: business-1, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 53ms, stall: validator-5, for: 14ms }
  - { at: 175ms, stall: leader, for: 26ms }
  - { at: 264ms, diskError: leader, requests: writes, for: 1ms }
  - { at: 283ms, stall: validator-3, for: 1ms }
  - { at: 303ms, diskError: leader, requests: reads, for: 3ms }
  - { at: 392ms, stall: validator-container-5, for: 92ms }
  - { at: 433ms, pause: validator-container-4, for: 11ms }
  - { at: 531ms, diskError: leader, requests: syncs, for: 1ms }
  - { at: 553ms, stall: leader, for: 18ms }
  - { at: 557ms, link: { from: validator-3, to: validator-4 }, latency: 4ms, loss: 0.6, bandwidth: 220Kbps, for: 21ms }
  - { at: 630ms, diskError: leader, requests: reads, for: 1ms }
  - { at: 808ms, diskError: leader, requests: writes, for: 8ms }
  - { at: 820ms, diskError: validator-1, requests: reads, for: 51ms }
  - { at: 878ms, stall: validator-2, for: 82ms }
  - { at: 906ms, pause: business-1, for: 3ms }
  - { at: 929ms, partition: [[validator-1, validator-2, validator-4], [rest]], for: 43ms }
  - { at: 1042ms, stall: validator-2, for: 1ms }
  - { at: 1115ms, stall: validator-4, for: 42ms }
  - { at: 1132ms, partition: [[business-1], [rest]], for: 19ms }
  - { at: 1178ms, pause: leader, for: 1ms }
  - { at: 1.42s, link: { from: business-1, to: validator-2 }, latency: 100us, bandwidth: 80Kbps, for: 1ms }
  - { at: 1424ms, partition: [[validator-1, validator-3], [rest]], for: 76ms }
  - { at: 1432ms, isolate: leader, direction: outbound, for: 3ms }
  - { at: 1.49s, isolate: validator-2, direction: outbound, for: 7ms }
  - { at: 1491ms, stall: validator-4, for: 11ms }
  - { at: 1581ms, diskError: validator-container-1, requests: reads, for: 1ms }
  - { at: 1584ms, stall: leader, for: 6ms }
  - { at: 1667ms, stall: validator-1, for: 82ms }
  - { at: 1751ms, stall: validator-6, for: 89ms }
  - { at: 1803ms, partition: [[business-1], [rest]], oneWay: true, for: 7ms }
  - { at: 1854ms, pause: validator-container-1, for: 8ms }
  - { at: 1879ms, link: { from: validator-6, to: validator-5 }, latency: 1.8ms, for: 2ms }
  - { at: 1913ms, isolate: validator-6, direction: both, for: 17ms }
  - { at: 1973ms, isolate: leader, direction: both, for: 1ms }
