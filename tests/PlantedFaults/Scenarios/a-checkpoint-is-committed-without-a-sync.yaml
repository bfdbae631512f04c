schema: aurigraph.sim/1
name: seed-9
seed: 9
warmup: 0s
duration: 3000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 0.5, memory: 1024MB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 256MB }
network: { nic: 25Gbps, default: { latency: { distribution: uniform, min: 10us, max: 6000us } } }
consensus: { electionTimeout: 120ms, leaseReads: true, heartbeat: 40ms, maxAppendEntries: 20, retainedEntries: 1 }
batching: { policy: waiting, underWay: 1, maxTransactions: 1, maxDelay: 30ms, maxBytes: 5250B, window: 1000B }
storage: { nonces: any, cache: 1MB, writeBuffer: 256KB }
workload:
  accounts: { count: 1000 }
  stages:
    - { rate: 20/s, for: 1500ms }
    - { rate: 0/s, for: rest }
  transactionSize: 250B
  submitTo: leader
  client: { latency: 20ms }
  operations: { model: register, clients: 3, think: 50ms }
crypto: { verify: every-validator }
runtime: { start: cold, startup: 10ms }
simulation: { detail: full, segmentSize: 8KB, irregular: 0.3 }
safety: { liveness: on }
faults:
  - { at: 1219ms, crash: validator-1, restartAfter: 10ms, crashes: 1, disk: torn }
  - { at: 1219ms, crash: validator-3, restartAfter: 60ms, crashes: 1, disk: torn }
  - { at: 1139ms, stall: validator-4, for: 250ms }
  - { at: 1219ms, crash: validator-4, restartAfter: 1ms, crashes: 1, disk: kept }
  - { at: 438ms, crash: validator-2, restartAfter: 60ms, crashes: 2, disk: kept }
  - { at: 1430ms, crash: validator-1, restartAfter: 60ms, crashes: 2, disk: torn }
  - { at: 1430ms, crash: validator-2, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 1430ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1430ms, crash: validator-4, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1430ms, crash: validator-5, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 1430ms, crash: business-1, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 533ms, crash: validator-5, restartAfter: 12000ms }
  - { at: 533ms, crash: validator-1, restartAfter: 24000ms }
  - { at: 533ms, crash: validator-2, restartAfter: 24000ms }
  - { at: 1709ms, stall: validator-4, for: 80ms }
  - { at: 1788ms, crash: validator-4, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 1894ms, stall: validator-4, for: 30ms }
  - { at: 1923ms, crash: validator-4, restartAfter: 30ms, crashes: 2, disk: torn }
  - { at: 2144ms, stall: validator-4, for: 80ms }
  - { at: 2223ms, crash: validator-4, restartAfter: 30ms, crashes: 2, disk: unsynced }
  - { at: 1ms, crash: validator-5, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 61ms, stall: validator-5, for: 80ms }
  - { at: 140ms, crash: validator-5, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 176ms, stall: validator-5, for: 30ms }
  - { at: 205ms, crash: validator-5, restartAfter: 30ms, crashes: 1, disk: restored }
  - { at: 266ms, stall: validator-5, for: 80ms }
  - { at: 345ms, crash: validator-5, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 201ms, crash: validator-5, restartAfter: 30ms }
  - { at: 326ms, crash: validator-4, restartAfter: 30ms }
  - { at: 451ms, crash: business-1, restartAfter: 1ms }
  - { at: 576ms, crash: validator-2, restartAfter: 1ms }
  - { at: 701ms, crash: validator-1, restartAfter: 1ms }
  - { at: 826ms, crash: validator-3, restartAfter: 30ms }
  - { at: 103ms, diskError: validator-1, requests: reads, for: 7ms }
  - { at: 182ms, stall: validator-1, for: 58ms }
  - { at: 197ms, isolate: validator-3, direction: outbound, for: 2ms }
  - { at: 204ms, stall: validator-container-4, for: 65ms }
  - { at: 281ms, isolate: leader, direction: inbound, for: 35ms }
  - { at: 481ms, partition: [[validator-2, validator-4, validator-5], [rest]], for: 10ms }
  - { at: 510ms, isolate: leader, direction: inbound, for: 1ms }
  - { at: 520ms, isolate: validator-1, direction: outbound, for: 52ms }
  - { at: 581ms, stall: validator-container-4, for: 5ms }
  - { at: 677ms, partition: [[validator-5], [rest]], for: 2ms }
  - { at: 708ms, partition: [[validator-1, validator-3], [rest]], for: 1ms }
  - { at: 786ms, diskError: validator-4, requests: syncs, for: 95ms }
  - { at: 800ms, diskError: business-1, requests: writes, for: 5ms }
  - { at: 825ms, isolate: leader, direction: inbound, for: 8ms }
  - { at: 830ms, partition: [[business-1], [rest]], for: 1ms }
  - { at: 844ms, reset: { from: validator-1, to: validator-4 } }
  - { at: 934ms, reset: { from: validator-1, to: validator-3 } }
  - { at: 938ms, partition: [[validator-1, validator-2, validator-5], [rest]], for: 64ms }
  - { at: 981ms, diskError: leader, requests: reads, for: 17ms }
  - { at: 1036ms, isolate: validator-2, direction: both, for: 4ms }
  - { at: 1044ms, diskError: validator-2, requests: reads, for: 12ms }
  - { at: 1047ms, stall: leader, for: 32ms }
  - { at: 1064ms, isolate: business-1, direction: both, for: 39ms }
  - { at: 1065ms, stall: business-1, for: 24ms }
  - { at: 1115ms, partition: [[validator-2, validator-3, validator-5], [rest]], oneWay: true, for: 3ms }
  - { at: 1173ms, partition: [[validator-3, validator-5], [rest]], for: 2ms }
  - { at: 1318ms, isolate: leader, direction: outbound, for: 1ms }
  - { at: 1341ms, stall: validator-3, for: 5ms }
  - { at: 1379ms, stall: validator-container-4, for: 1ms }
  - { at: 1412ms, partition: [[validator-3, validator-5, business-1], [rest]], for: 6ms }
  - { at: 1485ms, reset: { from: validator-4, to: validator-2 } }
  - { at: 1523ms, diskError: validator-4, requests: reads, for: 2ms }
  - { at: 1643ms, reset: { from: validator-2, to: validator-1 } }
  - { at: 1705ms, diskError: validator-3, requests: writes, for: 10ms }
  - { at: 1765ms, reset: { from: validator-3, to: validator-4 } }
  - { at: 1819ms, partition: [[validator-1], [rest]], for: 11ms }
  - { at: 1857ms, reset: { from: validator-1, to: validator-4 } }
  - { at: 1883ms, reset: { from: validator-3, to: business-1 } }
  - { at: 1895ms, reset: { from: validator-3, to: validator-1 } }
  - { at: 1907ms, partition: [[validator-5], [rest]], oneWay: true, for: 12ms }
  - { at: 1914ms, reset: { from: validator-2, to: validator-1 } }
  - { at: 1926ms, isolate: validator-3, direction: outbound, for: 4ms }
  - { at: 1969ms, partition: [[validator-1, validator-2, validator-3, validator-4, business-1], [rest]], for: 15ms }
  - { at: 1973ms, reset: { from: business-1, to: validator-1 } }
  - { at: 1983ms, partition: [[validator-1, validator-5, business-1], [rest]], for: 2ms }
  - { at: 2036ms, reset: { from: validator-1, to: validator-3 } }
  - { at: 2145ms, stall: validator-2, for: 67ms }
  - { at: 2162ms, reset: { from: validator-1, to: validator-5 } }
  - { at: 2184ms, isolate: validator-4, direction: inbound, for: 5ms }
  - { at: 2207ms, partition: [[validator-2], [rest]], for: 11ms }
  - { at: 2265ms, isolate: validator-2, direction: both, for: 3ms }
  - { at: 2296ms, diskError: validator-3, requests: reads, for: 2ms }
  - { at: 2316ms, isolate: leader, direction: outbound, for: 39ms }
  - { at: 2363ms, diskError: validator-1, requests: reads, for: 89ms }
  - { at: 2379ms, reset: { from: validator-4, to: business-1 } }
  - { at: 2391ms, partition: [[validator-1, validator-3, validator-5], [rest]], for: 3ms }
  - { at: 2397ms, reset: { from: validator-2, to: validator-3 } }
  - { at: 2405ms, stall: leader, for: 7ms }
  - { at: 2439ms, diskError: validator-3, requests: writes, for: 23ms }
  - { at: 2.48s, reset: { from: business-1, to: validator-5 } }
  - { at: 2485ms, isolate: validator-3, direction: outbound, for: 4ms }
  - { at: 2519ms, stall: validator-3, for: 42ms }
  - { at: 2544ms, stall: validator-1, for: 18ms }
  - { at: 2555ms, diskError: validator-3, requests: writes, for: 46ms }
  - { at: 2589ms, stall: business-1, for: 3ms }
  - { at: 2.64s, reset: { from: validator-2, to: validator-5 } }
  - { at: 2659ms, isolate: validator-2, direction: outbound, for: 3ms }
  - { at: 2686ms, reset: { from: validator-2, to: business-1 } }
  - { at: 2719ms, stall: validator-3, for: 11ms }
  - { at: 2776ms, diskError: validator-container-5, requests: writes, for: 43ms }
  - { at: 2792ms, isolate: validator-1, direction: both, for: 8ms }
  - { at: 2887ms, partition: [[validator-4, business-1], [rest]], for: 12ms }
  - { at: 2917ms, stall: validator-3, for: 42ms }
