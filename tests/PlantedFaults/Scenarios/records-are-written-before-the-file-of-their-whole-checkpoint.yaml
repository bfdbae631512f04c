schema: aurigraph.sim/1
name: seed-351
seed: 351
application: trial-records
workload:
  records: { existing: 150 }
  accounts: { count: 3000 }
  stages:
    - { rate: 10/s, for: 1500ms }
    - { rate: 0/s, for: rest }
  transactionSize: 64B
  submitTo: business
  queries: { perTransaction: 2 }
simulation:
  changedCalls: 0.5
  detail: full
  segmentSize: 1000B
  founding: false
  constants:
    - snapshotPartBytes=4099
    - smallBodyBytes=1
    - carriedBodyBytes=192
    - pulledBodies=16
    - keptOutcomes=200
    - contracts=2
    - trailEntries=8
    - lookupGroupTransactions=7
    - accountBlockWords=64
    - logBufferBytes=101
    - scanBufferBytes=101
    - expiredSegments=1
    - identityIntervalMs=500
    - catchUpPatienceMs=100
    - streamWindowBytes=16400
  closing: true
execution: { skippedCalls: [{ entry: 2, position: 1 }] }
warmup: 0s
duration: 3000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 128, memory: 13056MB }
    - { role: business, count: 2, nodes: 1, cores: 4, memory: 13056MB }
network: { nic: 25Gbps, local: { bandwidth: unlimited } }
consensus:
  electionTimeout: 120ms
  clockDrift: 0
  diskStallTimeout: 120ms
  heartbeat: 40ms
  dissemination: leader
  retainedEntries: 50
batching: { maxTransactions: 5, maxDelay: 20ms }
storage:
  state: memory
  checkpointInterval: 50ms
  nonces: ordered
  cache: 32MB
  writeBuffer: 4096MB
  accountSize: 42B
node: { threads: 4 }
machine: { coreSpeed: 0.5 }
safety: { liveness: on }
faults:
  - { at: 1191ms, join: validator-4 }
  - { at: 400ms, stall: validator-1, for: 100ms }
  - { at: 499ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 530ms, stall: validator-2, for: 100ms }
  - { at: 629ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 660ms, stall: validator-3, for: 100ms }
  - { at: 759ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 790ms, stall: validator-4, for: 100ms }
  - { at: 889ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 920ms, stall: validator-1, for: 100ms }
  - { at: 1019ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 1050ms, stall: validator-2, for: 100ms }
  - { at: 1149ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1180ms, stall: validator-3, for: 100ms }
  - { at: 1279ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 1310ms, stall: validator-4, for: 100ms }
  - { at: 1409ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 1440ms, stall: validator-1, for: 100ms }
  - { at: 1539ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 1570ms, stall: validator-2, for: 100ms }
  - { at: 1669ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1700ms, stall: validator-3, for: 100ms }
  - { at: 1799ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 1830ms, stall: validator-4, for: 100ms }
  - { at: 1929ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 1960ms, stall: validator-1, for: 100ms }
  - { at: 2059ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 2090ms, stall: validator-2, for: 100ms }
  - { at: 2189ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 2220ms, stall: validator-3, for: 100ms }
  - { at: 2319ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 2350ms, stall: validator-4, for: 100ms }
  - { at: 2449ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 2480ms, stall: validator-1, for: 100ms }
  - { at: 2579ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 2610ms, stall: validator-2, for: 100ms }
  - { at: 2709ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 2740ms, stall: validator-3, for: 100ms }
  - { at: 2839ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 2870ms, stall: validator-4, for: 100ms }
  - { at: 2969ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 1ms, clock: business-1, ahead: 31d, for: 1795ms }
  - { at: 47ms, transfer: validator-1 }
  - { at: 581ms, transfer: validator-2 }
  - { at: 662ms, link: { from: business-2, to: validator-4 }, loss: 0.15, for: 523ms }
  - { at: 678ms, link: { from: business-1, to: validator-2 }, latency: 6.6ms, bandwidth: 110Kbps, oneWay: true, for: 799ms }
  - { at: 893ms, slow: business-2, cpu: 0.86, disk: 0.8, for: 116ms }
  - { at: 949ms, transfer: validator-3 }
  - { at: 1176ms, crash: business-1, restartAfter: 653ms, disk: wiped }
  - { at: 1233ms, link: { from: business-2, to: business-1 }, loss: 0.82, for: 11ms }
  - { at: 1333ms, link: { from: business-2, to: validator-3 }, latency: 35.1ms, loss: 0.51, for: 14ms }
  - { at: 1589ms, transfer: validator-4 }
  - { at: 1.71s, transfer: validator-4 }
  - { at: 1756ms, transfer: validator-2 }
  - { at: 1.76s, transfer: validator-3 }
  - { at: 1903ms, transfer: validator-3 }
  - { at: 2087ms, transfer: validator-2 }
  - { at: 2281ms, isolate: business-1, direction: inbound, for: 21ms }
  - { at: 2361ms, link: { from: business-1, to: validator-4 }, latency: 6.6ms, for: 30ms }
  - { at: 2452ms, isolate: business-container-2, direction: inbound, for: 132ms }
  - { at: 2626ms, transfer: validator-2 }
  - { at: 2628ms, link: { from: business-2, to: business-1 }, latency: 28.8ms, bandwidth: 5870Kbps, for: 320ms }
  - { at: 2658ms, transfer: validator-2 }
  - { at: 2686ms, transfer: validator-2 }
  - { at: 2858ms, crash: business-2, restartAfter: 1ms, disk: wiped, crashes: 4 }
  - { at: 2881ms, link: { from: business-2, to: validator-4 }, loss: 0.79, bandwidth: 80Kbps, oneWay: true, for: 3ms }
  - { at: 2947ms, isolate: business-container-2, direction: outbound, for: 1ms }
