schema: aurigraph.sim/1
name: seed-5
seed: 5
warmup: 0s
duration: 2000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 3, cores: 2, memory: 512MB }
    - { role: business, count: 3, nodes: 1, cores: 0.5, memory: 256MB, storage: { writeBuffer: 32MB } }
    - { role: slim, count: 1, nodes: 1, cores: 2, memory: 16000MB, storage: { cache: 64MB, writeBuffer: 32MB } }
  onMemoryLimit: reject
network:
  nic: 10Gbps
  default: { latency: { distribution: uniform, min: 10us, max: 1200us } }
  messageBatching: { maxDelay: 200us }
consensus:
  electionTimeout: 120ms
  checkQuorum: false
  clockDrift: 0.2
  heartbeat: 20ms
  maxInflightAppends: 1
  maxAppendEntries: 20
  promotionLag: 10
  retainedEntries: 1
batching: { maxTransactions: 5, maxDelay: 10ms }
storage:
  state: memory
  checkpointInterval: 30s
  nonces: ordered
  cache: 64MB
  writeBuffer: 32MB
  writeBuffers: 4
  compression: none
workload:
  accounts: { count: 3000 }
  stages:
    - { rampTo: 200/s, over: 500ms }
    - { rate: 100/s, for: rest }
  transactionSize: 32B
  submitTo: slim
  arrival: { burst: { factor: 2, on: 200ms, off: 400ms } }
  operations: { model: register, clients: 2, think: 10ms, timeout: 400ms }
node: { threads: 1, threadStack: 96KB }
runtime: { base: 50MB }
simulation: { detail: full, segmentSize: 2KB, irregular: 0.3 }
safety: { liveness: on }
faults:
  - { at: 1535ms, leave: validator-2 }
  - { at: 328ms, pause: slim-1, for: 1000ms }
  - { at: 379ms, diskError: validator-6, requests: syncs, for: 30ms }
  - { at: 380ms, crash: validator-6, restartAfter: 1ms, disk: torn }
  - { at: 410ms, stall: validator-6, for: 30ms }
  - { at: 439ms, crash: validator-6, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 280ms, diskError: validator-1, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: validator-2, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: validator-3, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: validator-4, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: validator-5, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: validator-6, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: validator-7, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: validator-8, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: validator-9, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: business-1, requests: syncs, for: 30ms }
  - { at: 280ms, diskError: slim-1, requests: syncs, for: 30ms }
  - { at: 340ms, stall: validator-1, for: 30ms }
  - { at: 369ms, crash: validator-1, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: validator-2, for: 30ms }
  - { at: 369ms, crash: validator-2, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: validator-3, for: 30ms }
  - { at: 369ms, crash: validator-3, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: validator-4, for: 30ms }
  - { at: 369ms, crash: validator-4, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: validator-5, for: 30ms }
  - { at: 369ms, crash: validator-5, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: validator-6, for: 30ms }
  - { at: 369ms, crash: validator-6, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: validator-7, for: 30ms }
  - { at: 369ms, crash: validator-7, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: validator-8, for: 30ms }
  - { at: 369ms, crash: validator-8, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: validator-9, for: 30ms }
  - { at: 369ms, crash: validator-9, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: business-1, for: 30ms }
  - { at: 369ms, crash: business-1, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 340ms, stall: slim-1, for: 30ms }
  - { at: 369ms, crash: slim-1, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 1400ms, clock: slim-1, ahead: 31d, for: 500ms }
  - { at: 9ms, transfer: validator-4 }
  - { at: 30ms, transfer: validator-9 }
  - { at: 46ms, diskError: slim-1, requests: writes, for: 29ms }
  - { at: 95ms, transfer: validator-3 }
  - { at: 103ms, clock: slim-1, jump: 7ms, rate: 0.9864, for: 29ms }
  - { at: 180ms, pause: slim-1, for: 84ms }
  - { at: 191ms, transfer: validator-1 }
  - { at: 227ms, transfer: validator-3 }
  - { at: 230ms, duplicate: business-container-3, delay: 31ms, for: 54ms }
  - { at: 305ms, transfer: validator-6 }
  - { at: 348ms, transfer: validator-7 }
  - { at: 376ms, diskError: slim-1, requests: writes, for: 228ms }
  - { at: 416ms, transfer: validator-8 }
  - { at: 535ms, partition: [[slim-1], [rest]], oneWay: true, for: 4ms }
  - { at: 568ms, transfer: validator-9 }
  - { at: 632ms, pause: business-3, for: 29ms }
  - { at: 645ms, duplicate: business-container-3, share: 0.69, for: 27ms }
  - { at: 684ms, diskError: slim-1, requests: syncs, for: 110ms }
  - { at: 697ms, transfer: validator-2 }
  - { at: 755ms, transfer: validator-9 }
  - { at: 941ms, transfer: validator-1 }
  - { at: 1121ms, duplicate: business-container-3, share: 0.46, for: 10ms }
  - { at: 1142ms, partition: [[business-3, slim-1], [rest]], for: 44ms }
  - { at: 1154ms, clock: business-2, jump: 3ms, rate: 0.9356, for: 6ms }
  - { at: 1197ms, transfer: validator-6 }
  - { at: 1309ms, transfer: validator-4 }
  - { at: 1387ms, transfer: validator-1 }
  - { at: 1517ms, transfer: validator-5 }
  - { at: 1545ms, transfer: validator-8 }
  - { at: 1618ms, slow: validator-8, disk: 0.58, for: 12ms }
  - { at: 1755ms, diskError: validator-1, requests: syncs, for: 123ms }
  - { at: 1829ms, slow: leader, cpu: 0.95, disk: 0.48, for: 48ms }
  - { at: 1865ms, transfer: validator-8 }
  - { at: 1868ms, transfer: validator-1 }
  - { at: 1913ms, transfer: validator-6 }
  - { at: 1915ms, diskError: business-2, requests: syncs, for: 5ms }
  - { at: 1921ms, diskError: validator-1, requests: reads, for: 25ms }
  - { at: 1952ms, transfer: validator-3 }
