schema: aurigraph.sim/1
name: seed-21
seed: 21
warmup: 0s
duration: 3000ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 49, memory: 512MB }
    - { role: business, count: 1, nodes: 2, cores: 49, memory: 512MB, storage: { writeBuffers: 3 } }
    - { role: slim, count: 2, nodes: 2, cores: 2, memory: 512MB }
network: { nic: 10Gbps, default: { bandwidth: 10Gbps, latency: { distribution: uniform, min: 10us, max: 5000us } } }
consensus: { electionTimeout: 50ms, quorum: supermajority, heartbeat: 16ms, retainedEntries: 10 }
batching: { maxTransactions: 5, maxDelay: 30ms, window: 70000B }
observers: { dissemination: tree, fanOut: 2, maxDelay: 500ms }
storage: { nonces: any, cache: 1MB, writeBuffer: 32MB, writeBuffers: 4, retention: 200ms }
workload:
  accounts: { count: 600, existing: 0.5 }
  stages:
    - { rate: 10/s, for: rest }
  transactionSize: 2000B
  submitTo: business
  client: { failover: false }
crypto: { verify: every-container }
runtime: { pauses: { every: 1s, length: 1ms } }
costs: { diskReadLatency: 40us }
simulation: { detail: full, segmentSize: 1KB, irregular: 0 }
safety: { liveness: on }
faults:
  - { at: 1945ms, crash: validator-1, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1945ms, crash: validator-2, restartAfter: 60ms, crashes: 2, disk: kept }
  - { at: 1865ms, stall: validator-3, for: 250ms }
  - { at: 1945ms, crash: validator-3, restartAfter: 10ms, crashes: 2, disk: torn }
  - { at: 1865ms, stall: validator-4, for: 80ms }
  - { at: 1945ms, crash: validator-4, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 1945ms, crash: business-1, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 903ms, crash: validator-1, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 903ms, crash: validator-2, restartAfter: 60ms, crashes: 2, disk: kept }
  - { from: 100ms, every: 150ms, until: 3000ms, isolate: validator-1, for: 75ms }
  - { at: 1642ms, crash: validator-3, restartAfter: 30ms, crashes: 2, disk: unsynced }
  - { at: 1763ms, stall: validator-3, for: 30ms }
  - { at: 1792ms, crash: validator-3, restartAfter: 30ms, crashes: 1, disk: restored }
  - { at: 1923ms, clock: validator-3, behind: 31d, for: 50ms }
  - { at: 1924ms, stall: validator-3, for: 80ms }
  - { at: 2003ms, crash: validator-3, restartAfter: 5ms, crashes: 1, disk: restored }
  - { at: 2010ms, diskError: validator-3, requests: writes, for: 80ms }
  - { at: 2095ms, stall: validator-3, for: 30ms }
  - { at: 2124ms, crash: validator-3, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 1948ms, clock: slim-1, ahead: 2s, for: 1000ms }
  - { at: 1978ms, clock: slim-1, ahead: 31d, for: 300ms }
  - { at: 1983ms, crash: slim-1, restartAfter: 30ms, crashes: 2, disk: torn }
  - { at: 2203ms, stall: slim-1, for: 80ms }
  - { at: 2282ms, crash: slim-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 960ms, crash: slim-1, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 1065ms, stall: slim-1, for: 30ms }
  - { at: 1094ms, crash: slim-1, restartAfter: 5ms, crashes: 1, disk: restored }
  - { at: 1200ms, diskError: slim-1, requests: writes, for: 30ms }
  - { at: 1260ms, diskError: slim-1, requests: syncs, for: 80ms }
  - { at: 1370ms, clock: slim-1, behind: 1d, for: 300ms }
  - { at: 1400ms, stall: slim-1, for: 30ms }
  - { at: 1429ms, crash: slim-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 19ms, slow: validator-4, cpu: 0.82, for: 245ms }
  - { at: 505ms, diskError: slim-2, requests: writes, for: 6ms }
  - { at: 510ms, stall: slim-container-2, for: 22ms }
  - { at: 523ms, transfer: validator-4 }
  - { at: 568ms, duplicate: slim-2, share: 0.71, delay: 62ms, for: 5ms }
  - { at: 594ms, reset: { from: slim-3, to: slim-2 } }
  - { at: 614ms, duplicate: leader, share: 0.69, delay: 15ms, for: 32ms }
  - { at: 719ms, reset: { from: validator-3, to: slim-4 } }
  - { at: 849ms, reset: { from: slim-4, to: validator-4 } }
  - { at: 896ms, diskError: validator-3, requests: reads, for: 133ms }
  - { at: 1026ms, transfer: validator-1 }
  - { at: 1092ms, transfer: validator-2 }
  - { at: 1159ms, stall: leader, for: 39ms }
  - { at: 1182ms, isolate: leader, direction: inbound, for: 34ms }
  - { at: 1363ms, transfer: validator-1 }
  - { at: 1387ms, reset: { from: validator-2, to: slim-1 } }
  - { at: 1432ms, diskError: validator-4, requests: writes, for: 259ms }
  - { at: 1489ms, slow: leader, disk: 0.47, for: 9ms }
  - { at: 1534ms, isolate: validator-2, direction: inbound, for: 141ms }
  - { at: 1536ms, duplicate: validator-4, share: 0.26, delay: 7ms, for: 106ms }
  - { at: 1669ms, duplicate: validator-4, share: 0.82, delay: 108ms, for: 3ms }
  - { at: 1671ms, isolate: leader, direction: both, for: 11ms }
  - { at: 1676ms, transfer: validator-2 }
  - { at: 1851ms, reset: { from: validator-4, to: slim-3 } }
  - { at: 1956ms, reset: { from: validator-3, to: slim-3 } }
  - { at: 2287ms, slow: leader, cpu: 0.12, for: 3ms }
  - { at: 2304ms, duplicate: validator-2, delay: 3ms, for: 4ms }
  - { at: 2314ms, stall: validator-1, for: 63ms }
  - { at: 2406ms, isolate: leader, direction: inbound, for: 183ms }
  - { at: 2.43s, reset: { from: business-1, to: validator-3 } }
  - { at: 2439ms, reset: { from: slim-2, to: slim-3 } }
  - { at: 2.59s, stall: business-2, for: 12ms }
  - { at: 2.69s, diskError: validator-2, requests: reads, for: 51ms }
  - { at: 2715ms, slow: validator-3, cpu: 0.14, for: 20ms }
