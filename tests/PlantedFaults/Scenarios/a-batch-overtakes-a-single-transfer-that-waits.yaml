schema: aurigraph.sim/1
name: seed-14
seed: 14
warmup: 0s
duration: 1600ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 128, memory: 256MB }
    - { role: business, count: 3, nodes: 1, cores: 1, memory: 1024MB, storage: { writeBuffer: 1MB } }
  process: node
network:
  nic: 10Gbps
  default: { latency: { distribution: uniform, min: 10us, max: 6000us } }
  chunk: 16KB
  peerBuffer: 64KB
  compression: { codec: snappy }
consensus: { electionTimeout: { min: 120ms, max: 240ms }, quorum: supermajority, heartbeat: 40ms }
batching: { maxTransactions: 100, maxDelay: 10ms }
storage:
  state: memory
  checkpointInterval: 200ms
  nonces: ordered
  engine: leveldb
  cache: 1MB
  writeBuffer: 32MB
  bloomFilterBits: 0
  retention: 200ms
workload:
  accounts: { count: 600 }
  stages:
    - { rampTo: 40/s, over: 400ms }
    - { rate: 20/s, for: rest }
  transactionSize: 250B
  submitTo: business
  operations: { model: register, clients: 2, think: 100ms }
node: { threads: 1 }
simulation: { detail: full, segmentSize: 8KB, irregular: 0.6 }
runtime: { startup: 10ms }
safety: { liveness: on }
faults:
  - { at: 325ms, clock: validator-4, ahead: 1d, for: 300ms }
  - { at: 425ms, stall: validator-4, for: 30ms }
  - { at: 454ms, crash: validator-4, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 460ms, stall: validator-4, for: 80ms }
  - { at: 539ms, crash: validator-4, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 546ms, crash: validator-4, restartAfter: 1ms, crashes: 1, disk: restored }
  - { at: 552ms, stall: validator-4, for: 30ms }
  - { at: 581ms, crash: validator-4, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 613ms, stall: validator-4, for: 80ms }
  - { at: 692ms, crash: validator-4, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 809ms, diskError: business-1, requests: syncs, for: 80ms }
  - { at: 810ms, crash: business-1, restartAfter: 1ms, disk: torn }
  - { at: 989ms, diskError: business-1, requests: syncs, for: 30ms }
  - { at: 1020ms, clock: business-1, behind: 2s, for: 1000ms }
  - { at: 1120ms, stall: business-1, for: 30ms }
  - { at: 1149ms, crash: business-1, restartAfter: 30ms, crashes: 2, disk: unsynced }
  - { at: 269ms, clock: validator-2, behind: 1d, for: 50ms }
  - { at: 369ms, diskError: validator-2, requests: writes, for: 80ms }
  - { at: 370ms, crash: validator-2, restartAfter: 1ms, disk: torn }
  - { at: 479ms, crash: validator-2, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 134ms, transfer: validator-4 }
  - { at: 944ms, transfer: validator-4 }
  - { at: 970ms, diskError: business-2, requests: reads, for: 30ms }
  - { at: 1275ms, link: { from: business-2, to: business-3 }, loss: 0.5, bandwidth: 40Kbps, for: 15ms }
  - { at: 1408ms, transfer: validator-4 }
  - { at: 1488ms, transfer: validator-3 }
