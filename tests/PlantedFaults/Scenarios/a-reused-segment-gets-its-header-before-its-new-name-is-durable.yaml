schema: aurigraph.sim/1
name: seed-88
seed: 88
warmup: 0s
duration: 5000ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 9, nodes: 1, cores: 2, memory: 5632MB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 16000MB, storage: { writeBuffer: 1MB } }
network: { nic: 1Gbps, default: { latency: 5000us }, messageBatching: { maxDelay: 200us } }
consensus:
  electionTimeout: { min: 50ms, max: 150ms }
  checkQuorum: false
  clockDrift: 0.2
  heartbeat: 8ms
  maxAppendEntries: 20
  retainedEntries: 1
  snapshotRate: 20MB
batching: { policy: waiting, underWay: 1, maxTransactions: 1, maxDelay: 20ms, maxBytes: 5032B }
mempool: { maxTransactions: 20 }
storage:
  state: memory
  checkpointInterval: 50ms
  nonces: any
  engine: leveldb
  cache: 64MB
  writeBuffer: 4096MB
  writeBuffers: 1
  retention: 30d
workload:
  accounts: { count: 10, skew: { zipf: 0.5 } }
  stages:
    - { rate: 50/s, for: rest }
  transactionSize: 32B
  submitTo: business
  client: { failover: false }
runtime: { startup: 10ms }
machine: { cryptoSpeed: 4 }
simulation: { detail: full, segmentSize: 1160B, irregular: 0.1 }
safety: { liveness: on }
faults:
  - { at: 488ms, join: validator-9 }
  - { at: 1803ms, diskError: validator-2, requests: writes, for: 80ms }
  - { at: 1888ms, stall: validator-2, for: 80ms }
  - { at: 1967ms, crash: validator-2, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1974ms, stall: validator-2, for: 30ms }
  - { at: 2003ms, crash: validator-2, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 2039ms, stall: validator-2, for: 30ms }
  - { at: 2068ms, crash: validator-2, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 1694ms, stall: validator-5, for: 30ms }
  - { at: 1723ms, crash: validator-5, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 1759ms, clock: validator-5, ahead: 2s, for: 300ms }
  - { at: 1789ms, stall: validator-5, for: 30ms }
  - { at: 1818ms, crash: validator-5, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 400ms, stall: validator-1, for: 100ms }
  - { at: 499ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 530ms, stall: validator-2, for: 100ms }
  - { at: 629ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 660ms, stall: validator-3, for: 100ms }
  - { at: 759ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 790ms, stall: validator-4, for: 100ms }
  - { at: 889ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 920ms, stall: validator-5, for: 100ms }
  - { at: 1019ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 1050ms, stall: validator-6, for: 100ms }
  - { at: 1149ms, crash: validator-6, restartAfter: 1ms, disk: unsynced }
  - { at: 1180ms, stall: validator-7, for: 100ms }
  - { at: 1279ms, crash: validator-7, restartAfter: 1ms, disk: unsynced }
  - { at: 1310ms, stall: validator-8, for: 100ms }
  - { at: 1409ms, crash: validator-8, restartAfter: 1ms, disk: unsynced }
  - { at: 1440ms, stall: validator-9, for: 100ms }
  - { at: 1539ms, crash: validator-9, restartAfter: 1ms, disk: unsynced }
  - { at: 1570ms, stall: validator-1, for: 100ms }
  - { at: 1669ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 1700ms, stall: validator-2, for: 100ms }
  - { at: 1799ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1830ms, stall: validator-3, for: 100ms }
  - { at: 1929ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 1960ms, stall: validator-4, for: 100ms }
  - { at: 2059ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 2090ms, stall: validator-5, for: 100ms }
  - { at: 2189ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 2220ms, stall: validator-6, for: 100ms }
  - { at: 2319ms, crash: validator-6, restartAfter: 1ms, disk: unsynced }
  - { at: 2350ms, stall: validator-7, for: 100ms }
  - { at: 2449ms, crash: validator-7, restartAfter: 1ms, disk: unsynced }
  - { at: 2480ms, stall: validator-8, for: 100ms }
  - { at: 2579ms, crash: validator-8, restartAfter: 1ms, disk: unsynced }
  - { at: 2610ms, stall: validator-9, for: 100ms }
  - { at: 2709ms, crash: validator-9, restartAfter: 1ms, disk: unsynced }
  - { at: 2740ms, stall: validator-1, for: 100ms }
  - { at: 2839ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 2870ms, stall: validator-2, for: 100ms }
  - { at: 2969ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 3000ms, stall: validator-3, for: 100ms }
  - { at: 3099ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 3130ms, stall: validator-4, for: 100ms }
  - { at: 3229ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 3260ms, stall: validator-5, for: 100ms }
  - { at: 3359ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 3390ms, stall: validator-6, for: 100ms }
  - { at: 3489ms, crash: validator-6, restartAfter: 1ms, disk: unsynced }
  - { at: 3520ms, stall: validator-7, for: 100ms }
  - { at: 3619ms, crash: validator-7, restartAfter: 1ms, disk: unsynced }
  - { at: 3650ms, stall: validator-8, for: 100ms }
  - { at: 3749ms, crash: validator-8, restartAfter: 1ms, disk: unsynced }
  - { at: 3780ms, stall: validator-9, for: 100ms }
  - { at: 3879ms, crash: validator-9, restartAfter: 1ms, disk: unsynced }
  - { at: 3910ms, stall: validator-1, for: 100ms }
  - { at: 4009ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 4040ms, stall: validator-2, for: 100ms }
  - { at: 4139ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 4170ms, stall: validator-3, for: 100ms }
  - { at: 4269ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 4300ms, stall: validator-4, for: 100ms }
  - { at: 4399ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 4430ms, stall: validator-5, for: 100ms }
  - { at: 4529ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 4560ms, stall: validator-6, for: 100ms }
  - { at: 4659ms, crash: validator-6, restartAfter: 1ms, disk: unsynced }
  - { at: 4690ms, stall: validator-7, for: 100ms }
  - { at: 4789ms, crash: validator-7, restartAfter: 1ms, disk: unsynced }
  - { at: 4820ms, stall: validator-8, for: 100ms }
  - { at: 4919ms, crash: validator-8, restartAfter: 1ms, disk: unsynced }
  - { at: 304ms, duplicate: business-1, delay: 37ms, for: 4ms }
  - { at: 1999ms, slow: business-container-1, disk: 0.24, for: 6ms }
  - { at: 2065ms, crash: business-1, restartAfter: 26ms, disk: torn }
  - { at: 2109ms, reset: { from: business-1, to: validator-8 } }
  - { at: 2113ms, reset: { from: business-1, to: validator-3 } }
  - { at: 3518ms, crash: business-1, restartAfter: 3ms, disk: restored }
  - { at: 4279ms, pause: business-1, for: 21ms }
  - { at: 4593ms, reset: { from: business-1, to: validator-7 } }
