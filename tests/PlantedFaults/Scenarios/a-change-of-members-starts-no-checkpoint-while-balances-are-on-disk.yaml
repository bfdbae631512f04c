schema: aurigraph.sim/1
name: seed-225
seed: 225
warmup: 0s
duration: 1600ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 4, memory: 512MB, storage: { cache: 8MB }, host: host-0 }
    - { role: business, count: 3, nodes: 1, cores: 49, memory: 3072MB, storage: { writeBuffers: 3 }, host: host-1 }
    - { role: slim, count: 2, nodes: 2, cores: 1, memory: 16000MB, follow: headers, host: host-2 }
  hosts:
    - { id: host-0, cores: 20, memory: 2560MB }
    - { id: host-1, cores: 128, memory: 9216MB }
    - { id: host-2, cores: 2, memory: 32000MB }
network:
  nic: 10Gbps
  local: { bandwidth: unlimited }
  default: { latency: { distribution: uniform, min: 10us, max: 3000us }, loss: 0.001 }
  window: 1MB
consensus: { electionTimeout: { min: 300ms, max: 600ms }, heartbeat: 50ms, retainedEntries: 1 }
batching: { maxTransactions: 100, maxDelay: 20ms }
mempool: { maxInFlight: 20, inFlightScope: node }
observers: { dissemination: tree, fanOut: 2 }
storage: { nonces: any, cache: 2GB, writeBuffer: 256KB, writeBuffers: 1 }
workload:
  accounts: { count: 600 }
  stages:
    - { rampTo: 40/s, over: 400ms }
    - { rate: 20/s, for: rest }
  transactionSize: 32B
  submitTo: business
  client: { latency: 1ms }
  arrival: { burst: { factor: 5, on: 80ms, off: 1000ms } }
  operations: { model: register, clients: 2, think: 10ms }
  queries: { perTransaction: 0.2 }
machine: { cryptoSpeed: 0.25 }
simulation: { detail: full, segmentSize: 8KB, irregular: 0.3 }
runtime: { startup: 10ms }
safety: { liveness: on }
faults:
  - { at: 1078ms, join: validator-5 }
  - { at: 845ms, diskError: validator-1, requests: syncs, for: 80ms }
  - { at: 1025ms, clock: validator-1, behind: 2s, for: 1000ms }
  - { at: 1125ms, stall: validator-1, for: 30ms }
  - { at: 1154ms, crash: validator-1, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 1260ms, stall: validator-1, for: 80ms }
  - { at: 1339ms, crash: validator-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 406ms, stall: slim-1, for: 80ms }
  - { at: 485ms, crash: slim-1, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 546ms, clock: slim-1, behind: 1d, for: 50ms }
  - { at: 646ms, stall: slim-1, for: 80ms }
  - { at: 725ms, crash: slim-1, restartAfter: 5ms, crashes: 2, disk: restored }
  - { at: 776ms, stall: slim-1, for: 80ms }
  - { at: 855ms, crash: slim-1, restartAfter: 1ms, crashes: 1, disk: restored }
  - { at: 858ms, diskError: slim-1, requests: syncs, for: 80ms }
  - { at: 943ms, stall: slim-1, for: 80ms }
  - { at: 1022ms, crash: slim-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 8ms, diskError: validator-1, requests: syncs, for: 146ms }
  - { at: 85ms, diskError: slim-1, requests: writes, for: 85ms }
  - { at: 1054ms, diskError: validator-container-1, requests: reads, for: 82ms }
  - { at: 1223ms, slow: validator-1, disk: 0.67, for: 28ms }
  - { at: 1239ms, diskError: validator-container-1, requests: reads, for: 4ms }
