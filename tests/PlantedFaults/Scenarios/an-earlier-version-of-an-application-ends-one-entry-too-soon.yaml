schema: aurigraph.sim/1
name: seed-99
seed: 99
application: trial-tokens
simulation: { changedCalls: 0.5, detail: full, segmentSize: 2320B, founding: false, closing: true }
execution: { earlierVersions: [{ version: 1, lastEntry: 16 }], skippedCalls: [] }
warmup: 0s
duration: 3000ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 2, memory: 512MB }
    - { role: business, count: 3, nodes: 3, cores: 0.5, memory: 256MB }
    - { role: slim, count: 2, nodes: 1, cores: 128, memory: 512MB }
network: { nic: 1Gbps }
consensus:
  electionTimeout: 50ms
  checkQuorum: false
  heartbeat: 8ms
  dissemination: leader
  appendDelay: 1ms
  retainedEntries: 4
batching: { policy: waiting, underWay: 1, maxTransactions: 100000, maxDelay: 50ms }
storage: { state: memory, checkpointInterval: 50ms, nonces: ordered, cache: 2GB, writeBuffer: 32MB, retention: 1s }
workload:
  accounts: { count: 3000, skew: { zipf: 2 } }
  stages:
    - { rate: 50/s, for: rest }
  transactionSize: 32B
  submitTo: business
  client: { failover: true }
  operations: { model: register, clients: 5, think: 50ms }
node: { threads: 1 }
safety: { liveness: on }
faults:
  - { at: 1381ms, crash: slim-1, restartAfter: 1ms, disk: unsynced, repair: catalog }
  - { at: 1253ms, crash: validator-3, restartAfter: 200ms, disk: kept, repair: state }
  - { at: 757ms, crash: slim-1, restartAfter: 1ms }
  - { at: 2260ms, crash: slim-1, restartAfter: 1ms, disk: kept, repair: outdated }
  - { at: 2488ms, crash: slim-2, restartAfter: 200ms, disk: kept, repair: segment }
  - { at: 491ms, crash: business-9, restartAfter: 1ms, repair: results }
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
  - { at: 1ms, clock: slim-1, behind: 1d, for: 989ms }
  - { at: 1ms, clock: slim-2, behind: 1d, for: 989ms }
  - { at: 1ms, clock: business-1, behind: 1d, for: 989ms }
  - { at: 25ms, memory: business-2, take: 8MB, for: 6ms }
  - { at: 54ms, stall: business-1, for: 28ms }
  - { at: 139ms, isolate: business-container-1, direction: both, for: 26ms }
  - { at: 265ms, isolate: business-6, direction: both, for: 2ms }
  - { at: 419ms, stall: business-3, for: 1ms }
  - { at: 637ms, diskError: slim-2, requests: reads, for: 6ms }
  - { at: 770ms, isolate: slim-container-2, direction: inbound, for: 1ms }
  - { at: 799ms, isolate: slim-2, direction: outbound, for: 60ms }
  - { at: 845ms, link: { from: business-7, to: business-4 }, loss: 0.74, bandwidth: 10Kbps, for: 10ms }
  - { at: 1007ms, isolate: business-container-2, direction: outbound, for: 8ms }
  - { at: 1021ms, diskError: slim-1, requests: writes, for: 22ms }
  - { at: 1026ms, link: { from: business-4, to: business-3 }, latency: 500us, for: 57ms }
  - { at: 1047ms, isolate: business-container-1, direction: inbound, for: 2ms }
  - { at: 1172ms, link: { from: business-3, to: business-9 }, latency: 4.8ms, oneWay: true, for: 34ms }
  - { at: 1298ms, link: { from: business-4, to: business-7 }, loss: 0.32, bandwidth: 71240Kbps, oneWay: true, for: 27ms }
  - { at: 1408ms, link: { from: business-6, to: business-2 }, loss: 0.29, for: 71ms }
  - { at: 1443ms, link: { from: business-2, to: validator-1 }, latency: 600us, loss: 0.53, bandwidth: 3670Kbps, for: 3ms }
  - { at: 1524ms, link: { from: business-7, to: slim-1 }, latency: 3.3ms, loss: 0.63, oneWay: true, for: 7ms }
  - { at: 1644ms, link: { from: business-8, to: validator-4 }, loss: 0.58, for: 1ms }
  - { at: 1.86s, memory: business-2, take: 23MB, for: 12ms }
  - { at: 1888ms, isolate: business-8, direction: inbound, for: 11ms }
  - { at: 1994ms, link: { from: business-6, to: slim-2 }, loss: 0.41, bandwidth: 10Kbps, for: 43ms }
  - { at: 2014ms, duplicate: business-container-2, share: 0.06, delay: 57ms, for: 2ms }
  - { at: 2233ms, link: { from: business-2, to: business-6 }, loss: 0.05, bandwidth: 180Kbps, oneWay: true, for: 5ms }
  - { at: 2309ms, isolate: business-9, direction: inbound, for: 93ms }
  - { at: 2345ms, memory: business-9, take: 53MB, for: 55ms }
  - { at: 2365ms, link: { from: business-9, to: business-1 }, bandwidth: 170Kbps, for: 1ms }
  - { at: 2427ms, link: { from: slim-1, to: validator-1 }, bandwidth: 230Kbps, for: 1ms }
  - { at: 2526ms, stall: business-5, for: 26ms }
  - { at: 2559ms, link: { from: business-5, to: business-3 }, loss: 0.13, for: 69ms }
  - { at: 2716ms, memory: business-1, take: 53MB, for: 2ms }
  - { at: 2.78s, diskError: business-5, requests: reads, for: 75ms }
  - { at: 2819ms, duplicate: slim-container-2, delay: 3ms, for: 5ms }
  - { at: 2934ms, memory: business-container-3, take: 27MB, for: 1ms }
  - { at: 2943ms, link: { from: slim-2, to: business-2 }, latency: 200us, loss: 0.65, bandwidth: 20Kbps, for: 11ms }
