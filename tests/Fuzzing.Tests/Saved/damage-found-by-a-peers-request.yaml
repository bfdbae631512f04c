schema: aurigraph.sim/1
name: seed-10600027
seed: 10600027
warmup: 0s
duration: 3000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 49, memory: 3072MB, storage: { writeBuffers: 1 } }
    - { role: business, count: 3, nodes: 1, cores: 1, memory: 3072MB }
    - { role: slim, count: 7, nodes: 1, cores: 2, memory: 256MB, storage: { cache: 8MB, writeBuffers: 1 }, node: { threads: 2 } }
network:
  nic: 10Gbps
  default: { latency: { distribution: uniform, min: 10us, max: 30000us }, loss: 0.01 }
  chunk: 1KB
  messageBatching: { maxDelay: 2ms }
consensus:
  electionTimeout: 300ms
  heartbeatJitter: 5ms
  quorum: supermajority
  heartbeat: 75ms
  maxUncommittedBytes: 20128B
batching: { maxTransactions: 100000, maxDelay: 30ms }
crypto: { scheme: ecdsa-p256 }
observers: { dissemination: tree, fanOut: 3 }
storage: { nonces: any, cache: 2GB, writeBuffer: 256KB, compression: none, writeAmplification: 1, retention: 1s }
workload:
  accounts: { count: 10 }
  stages:
    - { rate: 400/s, for: rest }
  transactionSize: 32B
  submitTo: business
  imbalance: { zipf: 4 }
  mix:
    - { name: kind-1, share: 1, size: 88B, cpu: 0us, reads: 1, writes: 0 }
runtime: { pauses: { every: 1s, length: 1ms } }
machine: { cryptoSpeed: 0.25 }
costs: { verifyGroupSpeedup: 7 }
simulation:
  detail: full
  segmentSize: 8KB
  irregular: 0.1
  founding: false
  constants:
    - snapshotPartBytes=1021
    - relayedParts=16
    - pulledBodies=16
    - keptOutcomes=50
    - contracts=2
    - trailEntries=8
    - lookupGroupTransactions=3
    - checkpointEntries=7
    - accountBlocksPerSync=2
    - rowCommitBytes=1009
    - logBufferBytes=101
    - spareSegments=1
    - cachedSegments=2
    - singleSyncs=1
    - checkpointIntervalMs=200
    - catchUpPatienceMs=1000
    - versionWaitMs=1000
    - stateBufferBytes=2000
  closing: true
node: { applyParallelism: 16 }
safety: { liveness: on }
faults:
  - { at: 1096ms, crash: slim-3, restartAfter: 1ms }
  - { at: 2586ms, crash: slim-3, restartAfter: 200ms, disk: kept, repair: outdated }
  - { at: 2669ms, crash: business-3, restartAfter: 30ms, disk: kept, repair: log }
  - { at: 1849ms, crash: slim-3, restartAfter: 1ms, disk: unsynced, repair: segment }
  - { at: 900ms, crash: slim-3, restartAfter: 1ms, disk: unsynced, repair: state }
  - { at: 2053ms, diskError: slim-1, requests: writes, for: 30ms }
  - { at: 2113ms, stall: slim-1, for: 80ms }
  - { at: 2192ms, crash: slim-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 2195ms, stall: slim-1, for: 80ms }
  - { at: 2274ms, crash: slim-1, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 595ms, clock: slim-1, ahead: 2s, for: 300ms }
  - { at: 600ms, stall: slim-1, for: 80ms }
  - { at: 679ms, crash: slim-1, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 715ms, stall: slim-1, for: 30ms }
  - { at: 744ms, crash: slim-1, restartAfter: 5ms, crashes: 1, disk: restored }
  - { at: 780ms, stall: slim-1, for: 30ms }
  - { at: 809ms, crash: slim-1, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 19ms, isolate: validator-2, direction: both, for: 80ms }
  - { at: 40ms, pause: slim-7, for: 103ms }
  - { at: 850ms, reset: { from: validator-2, to: slim-1 } }
  - { at: 1092ms, pause: slim-container-1, for: 825ms }
  - { at: 1429ms, reset: { from: slim-6, to: validator-3 } }
  - { at: 1932ms, memory: slim-7, take: 6MB, for: 43ms }
  - { at: 2123ms, reset: { from: slim-7, to: business-1 } }
  - { at: 2194ms, clock: validator-2, jump: 8ms, behind: 1s, for: 180ms }
  - { at: 2204ms, clock: validator-2, jump: 8ms, rate: 1.0327, ahead: 2s, for: 8ms }
  - { at: 2255ms, reset: { from: slim-4, to: slim-7 } }
  - { at: 2531ms, partition: [[slim-4, slim-6], [rest]], for: 7ms }
  - { at: 2532ms, pause: business-container-3, for: 22ms }
  - { at: 2555ms, pause: validator-2, for: 11ms }
  - { at: 2575ms, reset: { from: business-2, to: validator-4 } }
  - { at: 2774ms, reset: { from: business-2, to: slim-4 } }
  - { at: 2861ms, memory: slim-1, take: 39MB, for: 5ms }
