schema: aurigraph.sim/1
name: seed-71
seed: 71
warmup: 0s
duration: 3000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 6, nodes: 1, cores: 2, memory: 5632MB, storage: { writeBuffers: 1 }, node: { threads: 2 } }
    - { role: business, count: 1, nodes: 1, cores: 1, memory: 19968MB, storage: { cache: 8MB, writeBuffers: 3 }, node: { threads: 64 }, disk: { size: 4231MB } }
  process: node
network:
  nic: 100Gbps
  local: { latency: 1ms, bandwidth: unlimited }
  default: { latency: { distribution: uniform, min: 10us, max: 1200us } }
  peerBuffer: 100MB
consensus:
  electionTimeout: 120ms
  heartbeatJitter: 5ms
  leaseReads: true
  diskStallTimeout: 120ms
  heartbeat: 40ms
  maxInflightAppends: 2
  maxAppendEntries: 5
  appendDelay: 5ms
  snapshotRate: 200KB
batching: { maxTransactions: 100, maxDelay: 50ms, window: 1000B }
crypto: { scheme: none }
mempool: { maxBytes: 5250B, maxTransactions: 200000000 }
storage:
  state: memory
  checkpointInterval: 5s
  nonces: ordered
  cache: 2GB
  writeBuffer: 4096MB
  writeAmplification: 1
  accountSize: 160B
  retention: 1s
workload:
  accounts: { count: 100, skew: { zipf: 0.5 } }
  stages:
    - { rate: 20/s, for: rest }
  transactionSize: 250B
  submitTo: validator
  retry: { after: 10ms, max: 1, timeout: 1s }
  operations: { model: key-value, clients: 5, think: 100ms, timeout: 2s }
node: { applyParallelism: 2 }
runtime: { startup: 10ms, start: warm }
machine: { coreSpeed: 4, cryptoSpeed: 4 }
costs:
  diskSyncLatency: 100us
  diskBandwidth: 500MB/s
  diskReadBandwidth: 8GB/s
  diskReadLatency: 40us
  diskQueueDepth: 80
simulation: { detail: full, segmentSize: 1KB, irregular: 0.6 }
safety: { liveness: on }
faults:
  - { at: 2391ms, stall: validator-1, for: 250ms }
  - { at: 2471ms, crash: validator-1, restartAfter: 1ms, crashes: 2, disk: kept }
  - { at: 2391ms, stall: validator-4, for: 80ms }
  - { at: 2471ms, crash: validator-4, restartAfter: 10ms, crashes: 2, disk: kept }
  - { at: 2391ms, stall: validator-5, for: 250ms }
  - { at: 2471ms, crash: validator-5, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 2391ms, stall: validator-6, for: 80ms }
  - { at: 2471ms, crash: validator-6, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 1831ms, crash: validator-1, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 1751ms, stall: validator-3, for: 80ms }
  - { at: 1831ms, crash: validator-3, restartAfter: 60ms, crashes: 1, disk: torn }
  - { at: 1831ms, crash: validator-5, restartAfter: 60ms, crashes: 1, disk: torn }
  - { at: 1831ms, crash: business-1, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 1165ms, crash: validator-2, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1165ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: kept }
  - { at: 1085ms, stall: validator-5, for: 80ms }
  - { at: 1165ms, crash: validator-5, restartAfter: 60ms, crashes: 1, disk: torn }
  - { at: 1374ms, crash: validator-4, restartAfter: 12000ms }
  - { at: 1374ms, crash: validator-5, restartAfter: 24000ms }
  - { at: 1374ms, crash: validator-6, restartAfter: 24000ms }
  - { at: 591ms, isolate: business-1, for: 1500ms }
  - { at: 1708ms, clock: validator-1, behind: 31d, for: 1000ms }
  - { at: 1709ms, stall: validator-1, for: 30ms }
  - { at: 1738ms, crash: validator-1, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 1774ms, stall: validator-1, for: 30ms }
  - { at: 1803ms, crash: validator-1, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 1190ms, stall: validator-1, for: 80ms }
  - { at: 1269ms, crash: validator-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 1304ms, stall: validator-1, for: 80ms }
  - { at: 1383ms, crash: validator-1, restartAfter: 30ms, crashes: 1, disk: restored }
  - { at: 1415ms, diskError: validator-1, requests: syncs, for: 80ms }
  - { at: 1416ms, crash: validator-1, restartAfter: 1ms, disk: torn }
  - { at: 1496ms, stall: validator-1, for: 30ms }
  - { at: 1525ms, crash: validator-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 958ms, diskError: validator-6, requests: writes, for: 30ms }
  - { at: 993ms, diskError: validator-6, requests: syncs, for: 30ms }
  - { at: 994ms, crash: validator-6, restartAfter: 1ms, disk: torn }
  - { at: 1024ms, crash: validator-6, restartAfter: 30ms, crashes: 2, disk: unsynced }
  - { at: 231ms, pause: validator-6, for: 72ms }
  - { at: 307ms, pause: validator-1, for: 20ms }
  - { at: 886ms, slow: validator-6, disk: 0.18, for: 29ms }
  - { at: 1003ms, pause: validator-3, for: 577ms }
  - { at: 1299ms, pause: leader, for: 382ms }
  - { at: 2479ms, slow: validator-4, cpu: 0.45, for: 9ms }
