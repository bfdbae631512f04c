schema: aurigraph.sim/1
name: seed-121061
seed: 121061
warmup: 0s
duration: 1600ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 49, memory: 16000MB, storage: { cache: 64MB, writeBuffer: 32MB } }
    - { role: business, count: 3, nodes: 1, cores: 2, memory: 1024MB, node: { threads: 2 }, disk: { size: 167MB } }
    - { role: slim, count: 1, nodes: 1, cores: 49, memory: 1024MB, storage: { cache: 64MB }, node: { threads: 2 } }
  onMemoryLimit: reject
  process: node
network: { nic: 10Gbps, default: { latency: 30000us, loss: 0.001 }, chunk: 1KB }
consensus:
  electionTimeout: { min: 300ms, max: 900ms }
  heartbeatJitter: 5ms
  leaseReads: true
  heartbeat: 100ms
  maxAppendBytes: 1KB
  appendDelay: 1ms
  retainedEntries: 10
batching: { maxTransactions: 5, maxDelay: 2ms, window: 10500B }
crypto: { scheme: ml-dsa-65 }
mempool: { maxInFlight: 20, inFlightScope: node }
storage:
  state: memory
  checkpointInterval: 200ms
  nonces: ordered
  cache: 2GB
  writeBuffer: 32MB
  writeBuffers: 4
  compression: none
  retention: 200ms
workload:
  accounts: { count: 3000, skew: { zipf: 2 } }
  stages:
    - { rate: 20/s, for: rest }
  transactionSize: 250B
  submitTo: business
  client: { latency: 20ms, protocol: http, failover: true, resend: true }
  mix:
    - { name: kind-1, share: 0.25, size: 250B, cpu: 200us, reads: 1, writes: 2 }
    - { name: kind-2, share: 0.25 }
    - { name: kind-3, share: 0.25, size: 600B, cpu: 200us, reads: 1, writes: 2 }
    - { name: kind-4, share: 0.25, size: 600B, cpu: 200us, reads: 1, writes: 2, hot: { accounts: 1, share: 0.3 } }
node: { applyParallelism: 1 }
runtime: { pauses: { every: 300ms, length: 1ms } }
simulation: { detail: full, segmentSize: 1000B, irregular: 0.6, damagedBodies: 0.2, storedProtocol: 4, closing: true }
safety: { liveness: on }
faults:
  - { at: 1078ms, crash: validator-1, restartAfter: 1ms }
  - { at: 1078ms, crash: validator-2, restartAfter: 1ms }
  - { at: 1078ms, crash: validator-3, restartAfter: 1ms }
  - { at: 1078ms, crash: validator-4, restartAfter: 1ms }
  - { at: 0s, crash: slim-1 }
  - { at: 491ms, crash: business-3, restartAfter: 1ms }
  - { at: 591ms, crash: business-1, restartAfter: 30ms }
  - { at: 691ms, crash: validator-2, restartAfter: 1ms }
  - { at: 791ms, crash: validator-4, restartAfter: 30ms }
  - { at: 891ms, crash: validator-3, restartAfter: 30ms }
  - { at: 991ms, crash: business-2, restartAfter: 1ms }
  - { at: 1091ms, crash: validator-1, restartAfter: 10ms }
  - { at: 1191ms, crash: slim-1, restartAfter: 10ms }
  - { at: 1212ms, crash: validator-4, restartAfter: 1ms, crashes: 1, disk: kept }
  - { at: 1112ms, crash: validator-1, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 1112ms, crash: validator-2, restartAfter: 10ms, crashes: 1, disk: torn }
  - { at: 1112ms, crash: validator-3, restartAfter: 60ms, crashes: 2, disk: torn }
  - { at: 1112ms, crash: validator-4, restartAfter: 10ms, crashes: 1, disk: torn }
  - { at: 1112ms, crash: business-1, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 867ms, crash: validator-1, restartAfter: 1ms, crashes: 2, disk: kept }
  - { at: 787ms, stall: validator-2, for: 80ms }
  - { at: 867ms, crash: validator-2, restartAfter: 60ms, crashes: 2, disk: torn }
  - { at: 787ms, stall: validator-3, for: 80ms }
  - { at: 867ms, crash: validator-3, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 787ms, stall: validator-4, for: 80ms }
  - { at: 867ms, crash: validator-4, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 867ms, crash: business-1, restartAfter: 10ms, crashes: 2, disk: kept }
  - { at: 389ms, crash: validator-3, restartAfter: 3533ms }
  - { at: 922ms, crash: validator-4, restartAfter: 33000ms }
  - { at: 655ms, partition: [[validator-4], [business-1, business-2, business-3]], for: 533ms }
  - { at: 389ms, isolate: validator-container-3, direction: outbound, for: 88ms }
