schema: aurigraph.sim/1
name: seed-80570
seed: 80570
warmup: 0s
duration: 2000ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 128, memory: 256MB, storage: { writeBuffers: 3 }, host: host-0 }
    - { role: business, count: 3, nodes: 1, cores: 2, memory: 256MB, host: host-1 }
    - { role: slim, count: 2, nodes: 1, cores: 128, memory: 256MB, host: host-2 }
  hosts:
    - { id: host-0, cores: 128, memory: 1280MB, nic: 100Gbps }
    - { id: host-1, cores: 6, memory: 768MB }
    - { id: host-2, cores: 128, memory: 512MB, disk: { size: 435MB } }
network: { nic: 10Gbps }
consensus:
  electionTimeout: { min: 50ms, max: 100ms }
  checkQuorum: false
  clockDrift: 0.2
  diskStallTimeout: 50ms
  heartbeat: 12ms
batching: { policy: waiting, underWay: 3, maxTransactions: 20, maxDelay: 50ms }
mempool: { maxTransactions: 20 }
observers: { maxDelay: 500ms }
storage: { state: memory, nonces: any, cache: 2GB, writeBuffer: 16MB, retention: 200ms }
workload:
  accounts: { count: 10, skew: { zipf: 2 } }
  stages:
    - { rate: 100/s, for: 1000ms }
    - { rate: 0/s, for: rest }
  transactionSize: 64B
  submitTo: business
  client: { failover: true }
  operations: { model: key-value, clients: 2, think: 50ms, timeout: 400ms }
crypto: { verify: every-validator }
node: { applyParallelism: 16 }
machine: { cryptoSpeed: 0.25 }
simulation:
  detail: full
  segmentSize: 2KB
  irregular: 0.1
  founding: true
  constants:
    - streamPartBytes=192
    - archivePartBytes=192
    - smallBodyBytes=128
    - pendingReferences=4
    - recentTransfers=64
    - outcomePiece=1
    - accountBlockWords=64
    - accountBlocksPerSync=2
    - logBlockBytes=512
    - rewriteBytes=8192
    - spareSegments=2
    - singleSyncs=2
    - identityIntervalMs=200
    - versionWaitMs=100
  closing: true
runtime: { startup: 10ms }
safety: { liveness: on }
faults:
  - { at: 0s, crash: business-1 }
  - { at: 351ms, restart: business-1 }
  - { at: 0s, crash: business-2 }
  - { at: 351ms, restart: business-2 }
  - { at: 0s, crash: business-3 }
  - { at: 351ms, restart: business-3 }
  - { at: 0s, crash: slim-1 }
  - { at: 223ms, restart: slim-1 }
  - { at: 0s, crash: slim-2 }
  - { at: 223ms, restart: slim-2 }
  - { at: 597ms, crash: slim-1, restartAfter: 1ms, disk: kept, repair: catalog }
  - { at: 711ms, crash: business-1, restartAfter: 1ms }
  - { at: 1559ms, crash: business-1, restartAfter: 30ms, disk: unsynced, repair: outdated }
  - { at: 1106ms, crash: slim-1, restartAfter: 1ms, disk: kept, repair: start }
  - { at: 1845ms, crash: slim-1, restartAfter: 30ms, disk: unsynced, repair: start }
  - { at: 331ms, stall: business-1, for: 1000ms }
  - { at: 1ms, clock: slim-1, ahead: 1d, for: 551ms }
  - { at: 1ms, clock: slim-2, ahead: 1d, for: 551ms }
  - { at: 1ms, clock: business-1, ahead: 1d, for: 551ms }
  - { at: 11ms, duplicate: validator-1, share: 0.31, for: 13ms }
  - { at: 20ms, stall: validator-5, for: 11ms }
  - { at: 37ms, partition: [[validator-1, business-1, slim-1, slim-2], [rest]], for: 23ms }
  - { at: 53ms, stall: validator-container-5, for: 91ms }
  - { at: 77ms, duplicate: validator-container-1, share: 0.25, for: 38ms }
  - { at: 135ms, partition: [[validator-1, validator-5, business-1, business-2], [rest]], for: 23ms }
  - { at: 235ms, stall: validator-5, for: 72ms }
  - { at: 257ms, stall: validator-5, for: 2ms }
  - { at: 323ms, stall: validator-5, for: 7ms }
  - { at: 409ms, duplicate: validator-1, share: 0.52, delay: 5ms, for: 68ms }
  - { at: 514ms, duplicate: validator-1, share: 0.46, delay: 3ms, for: 1ms }
  - { at: 603ms, stall: validator-5, for: 16ms }
  - { at: 614ms, duplicate: validator-5, delay: 76ms, for: 27ms }
  - { at: 615ms, duplicate: validator-1, share: 0.89, delay: 86ms, for: 5ms }
  - { at: 681ms, partition: [[validator-5, business-1], [rest]], for: 68ms }
  - { at: 705ms, duplicate: validator-5, share: 0.67, delay: 50ms, for: 52ms }
  - { at: 725ms, reset: { from: validator-5, to: validator-2 } }
  - { at: 750ms, partition: [[validator-5, business-1, business-2, business-3, slim-2], [rest]], oneWay: true, for: 12ms }
  - { at: 834ms, stall: validator-1, for: 3ms }
  - { at: 880ms, reset: { from: validator-5, to: validator-4 } }
  - { at: 881ms, partition: [[validator-5, slim-2], [rest]], for: 1ms }
  - { at: 997ms, partition: [[validator-1, validator-5], [rest]], for: 1ms }
  - { at: 1059ms, stall: validator-1, for: 1ms }
  - { at: 1073ms, partition: [[validator-5, slim-2], [rest]], for: 56ms }
  - { at: 1096ms, duplicate: validator-1, share: 0.65, delay: 3ms, for: 2ms }
  - { at: 1134ms, reset: { from: validator-5, to: business-1 } }
  - { at: 1135ms, duplicate: validator-1, share: 0.89, delay: 3ms, for: 6ms }
  - { at: 1264ms, stall: validator-1, for: 35ms }
  - { at: 1341ms, duplicate: validator-1, share: 0.88, delay: 7ms, for: 5ms }
  - { at: 1364ms, stall: validator-1, for: 3ms }
  - { at: 1374ms, duplicate: validator-1, delay: 16ms, for: 99ms }
  - { at: 1.52s, partition: [[validator-5, slim-1], [rest]], for: 2ms }
  - { at: 1581ms, duplicate: validator-1, delay: 5ms, for: 41ms }
  - { at: 1583ms, stall: validator-container-1, for: 18ms }
  - { at: 1737ms, stall: validator-1, for: 39ms }
  - { at: 1817ms, stall: validator-5, for: 3ms }
  - { at: 1846ms, stall: validator-1, for: 2ms }
  - { at: 1.9s, duplicate: validator-1, share: 0.35, delay: 2ms, for: 14ms }
  - { at: 1946ms, stall: validator-5, for: 1ms }
