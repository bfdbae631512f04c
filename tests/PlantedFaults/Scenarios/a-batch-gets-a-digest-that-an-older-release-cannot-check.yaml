schema: aurigraph.sim/1
name: seed-6
seed: 6
warmup: 0s
duration: 1600ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 128, memory: 16000MB, storage: { writeBuffer: 32MB }, disk: { size: 167MB } }
    - { role: business, count: 3, nodes: 1, cores: 2, memory: 13056MB, node: { threads: 2 }, disk: { size: 4231MB } }
  onMemoryLimit: reject
network:
  nic: 1Gbps
  default: { latency: { distribution: uniform, min: 10us, max: 500us } }
  chunk: 16KB
  messageBatching: { maxDelay: 200us }
consensus: { electionTimeout: 50ms, heartbeat: 12ms, maxAppendEntries: 2, retainedEntries: 1 }
batching: { maxTransactions: 100000, maxDelay: 1ms }
storage:
  state: memory
  checkpointInterval: 30s
  nonces: ordered
  cache: 1MB
  writeBuffer: 4096MB
  bloomFilterBits: 20
  writeAmplification: 30
  accountSize: 42B
workload:
  accounts: { count: 100 }
  stages:
    - { rampTo: 40/s, over: 400ms }
    - { rate: 20/s, for: rest }
  transactionSize: 250B
  submitTo: business
  retry: { after: 200ms, max: 2 }
node: { threads: 4 }
costs: { diskBandwidth: 500MB/s, diskReadLatency: 40us }
simulation: { detail: full, segmentSize: 2KB, founding: true, closing: true }
live: { protocolVersion: 3 }
safety: { liveness: on }
faults:
  - { at: 0s, crash: business-1 }
  - { at: 405ms, restart: business-1 }
  - { at: 0s, crash: business-2 }
  - { at: 405ms, restart: business-2 }
  - { at: 0s, crash: business-3 }
  - { at: 405ms, restart: business-3 }
  - { at: 415ms, crash: validator-1, restartAfter: 1ms, upgrade: true }
  - { at: 529ms, crash: validator-4, restartAfter: 10ms, upgrade: true }
  - { at: 643ms, crash: business-3, restartAfter: 1ms, upgrade: true }
  - { at: 757ms, crash: validator-2, restartAfter: 10ms, upgrade: true }
  - { at: 871ms, crash: business-1, restartAfter: 30ms, upgrade: true }
  - { at: 985ms, crash: business-2, restartAfter: 30ms, upgrade: true }
  - { at: 468ms, crash: business-2, restartAfter: 1ms }
  - { at: 922ms, crash: business-2, restartAfter: 200ms, disk: unsynced, repair: outdated }
  - { at: 1032ms, crash: validator-3, restartAfter: 30ms, disk: unsynced, repair: log }
  - { at: 989ms, crash: business-1, restartAfter: 200ms, disk: kept, repair: identity }
  - { at: 532ms, crash: business-3, restartAfter: 30ms, disk: unsynced, repair: settings }
  - { at: 661ms, crash: business-3, restartAfter: 1ms, disk: kept, repair: identity }
  - { at: 1019ms, crash: business-1, restartAfter: 200ms, disk: kept, repair: state }
  - { at: 944ms, diskError: business-1, requests: syncs, for: 30ms }
  - { at: 1074ms, diskError: business-1, requests: writes, for: 30ms }
  - { at: 1109ms, diskError: business-1, requests: writes, for: 30ms }
  - { at: 1110ms, crash: business-1, restartAfter: 1ms, disk: torn }
  - { at: 1169ms, stall: business-1, for: 30ms }
  - { at: 1198ms, crash: business-1, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 285ms, transfer: validator-3 }
  - { at: 532ms, transfer: validator-3 }
  - { at: 1387ms, stall: validator-3, for: 2ms }
