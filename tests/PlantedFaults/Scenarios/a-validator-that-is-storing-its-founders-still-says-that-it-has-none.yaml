schema: aurigraph.sim/1
name: seed-84582
seed: 84582
warmup: 0s
duration: 2000ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 1, memory: 512MB, storage: { writeBuffer: 1MB }, node: { threads: 64 } }
    - { role: business, count: 1, nodes: 1, cores: 49, memory: 512MB, storage: { writeBuffer: 32MB, writeBuffers: 1 } }
    - { role: slim, count: 1, nodes: 1, cores: 2, memory: 256MB }
  process: node
network:
  nic: 1Gbps
  local: { latency: 1us }
  default: { latency: { distribution: uniform, min: 10us, max: 500us } }
  window: 37MB
  messageBatching: { maxDelay: 200us, maxMessages: 1000 }
  compression: { codec: snappy, ratio: 0.1 }
consensus:
  electionTimeout: 50ms
  heartbeatJitter: 5ms
  diskStallTimeout: 50ms
  heartbeat: 16ms
  dissemination: leader
  maxInflightAppends: 1
  retainedEntries: 4
batching: { maxTransactions: 100000, maxDelay: 1ms }
crypto: { scheme: ml-dsa-87, verify: every-validator }
storage: { state: memory, nonces: any, cache: 1MB, writeBuffer: 16MB, compression: none, retention: 1s }
workload:
  accounts: { count: 100 }
  stages:
    - { rampTo: 100/s, over: 500ms }
    - { rate: 50/s, for: rest }
  transactionSize: 64B
  submitTo: business
  client: { failover: true }
  operations: { model: key-value, clients: 5, think: 100ms }
runtime: { pauses: { every: 300ms, length: 12ms } }
machine: { coreSpeed: 0.5 }
costs: { diskReadLatency: 40us, diskQueueDepth: 80 }
simulation:
  detail: full
  segmentSize: 1320B
  irregular: 0.3
  damagedBodies: 0.05
  founding: true
  constants:
    - smallBodyBytes=128
    - checkpointEntries=7
    - accountBlocksPerSync=1
    - logBlockBytes=8
    - rewriteBytes=4096
    - unreferencedBodyMs=100
    - catchUpPatienceMs=100
  closing: true
safety: { liveness: on }
faults:
  - { at: 209ms, crash: validator-1, restartAfter: 1ms }
  - { at: 209ms, crash: validator-2, restartAfter: 1ms }
  - { at: 209ms, crash: validator-3, restartAfter: 1ms }
  - { at: 209ms, crash: validator-4, restartAfter: 1ms }
  - { at: 209ms, crash: validator-5, restartAfter: 1ms }
  - { at: 0s, crash: business-1 }
  - { at: 361ms, restart: business-1 }
  - { at: 1611ms, crash: business-1, restartAfter: 30ms, disk: unsynced, repair: log }
  - { at: 739ms, crash: validator-1, restartAfter: 1ms, disk: kept, repair: identity }
  - { at: 757ms, crash: business-1, restartAfter: 1ms, disk: kept, repair: foreign }
  - { at: 1077ms, crash: slim-1, restartAfter: 1ms }
  - { at: 1252ms, crash: slim-1, restartAfter: 200ms, disk: kept, repair: outdated }
  - { at: 1490ms, crash: business-1, restartAfter: 30ms, disk: unsynced, repair: protocol }
  - { at: 619ms, crash: slim-1, restartAfter: 30ms, disk: kept, repair: catalog }
  - { at: 379ms, stall: validator-2, for: 1400ms }
  - { from: 100ms, every: 50ms, until: 2000ms, isolate: validator-1, for: 25ms }
  - { at: 348ms, clock: slim-1, ahead: 1d, for: 300ms }
  - { at: 448ms, stall: slim-1, for: 80ms }
  - { at: 527ms, crash: slim-1, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 632ms, stall: slim-1, for: 30ms }
  - { at: 661ms, crash: slim-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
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
  - { at: 1050ms, stall: validator-1, for: 100ms }
  - { at: 1149ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 1180ms, stall: validator-2, for: 100ms }
  - { at: 1279ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1310ms, stall: validator-3, for: 100ms }
  - { at: 1409ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 1440ms, stall: validator-4, for: 100ms }
  - { at: 1539ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 1570ms, stall: validator-5, for: 100ms }
  - { at: 1669ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 1700ms, stall: validator-1, for: 100ms }
  - { at: 1799ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 1830ms, stall: validator-2, for: 100ms }
  - { at: 1929ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1ms, clock: slim-1, behind: 2s, for: 1115ms }
  - { at: 1ms, clock: validator-1, behind: 2s, for: 1115ms }
  - { at: 106ms, diskError: slim-1, requests: reads, for: 70ms }
  - { at: 334ms, reset: { from: slim-1, to: validator-2 } }
  - { at: 555ms, slow: slim-container-1, cpu: 0.75, disk: 0.53, for: 52ms }
  - { at: 941ms, reset: { from: slim-1, to: validator-5 } }
  - { at: 1184ms, reset: { from: slim-1, to: business-1 } }
  - { at: 1.23s, partition: [[slim-1], [rest]], for: 90ms }
  - { at: 1656ms, reset: { from: slim-1, to: validator-4 } }
  - { at: 1805ms, partition: [[validator-1, validator-2, validator-3, validator-4, validator-5, business-1], [rest]], for: 3ms }
  - { at: 1852ms, diskError: slim-1, requests: reads, for: 10ms }
