schema: aurigraph.sim/1
name: seed-304518
seed: 304518
warmup: 0s
duration: 5000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 1, memory: 256MB, node: { threads: 64 } }
    - { role: business, count: 2, nodes: 2, cores: 49, memory: 256MB, node: { threads: 2 } }
    - { role: slim, count: 2, nodes: 1, cores: 128, memory: 256MB, storage: { cache: 8MB, writeBuffer: 32MB } }
network: { nic: 10Gbps, default: { latency: 6000us }, window: 130MB }
consensus:
  electionTimeout: 120ms
  leaseReads: true
  diskStallTimeout: 1000ms
  heartbeat: 40ms
  maxAppendEntries: 20
  retainedEntries: 1
batching: { maxTransactions: 1, maxDelay: 2ms }
mempool: { maxBytes: 290MB, maxTransactions: 200 }
storage:
  state: memory
  checkpointInterval: 30s
  nonces: ordered
  cache: 32MB
  writeBuffer: 16MB
  compression: none
  retention: 1s
  sync: none
workload:
  accounts: { count: 1000 }
  stages:
    - { rate: 120/s, for: rest }
  transactionSize: 500000B
  submitTo: business
  client: { failover: true }
  operations: { model: key-value, clients: 5, think: 10ms }
machine: { coreSpeed: 4 }
costs: { diskReadLatency: 40us }
safety: { liveness: on }
faults:
  - { at: 4116ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 4116ms, crash: validator-4, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 4036ms, stall: business-1, for: 250ms }
  - { at: 4116ms, crash: business-1, restartAfter: 60ms, crashes: 2, disk: torn }
  - { at: 2395ms, crash: validator-4, restartAfter: 1200ms }
  - { at: 2395ms, crash: validator-5, restartAfter: 13200ms }
  - { at: 2395ms, crash: validator-1, restartAfter: 13200ms }
  - { at: 961ms, isolate: slim-1, for: 3500ms }
  - { at: 1238ms, duplicate: business-1, delay: 2ms, for: 82ms }
  - { at: 2689ms, duplicate: validator-3, share: 0.21, for: 98ms }
  - { at: 3671ms, stall: validator-1, for: 7ms }
  - { at: 3879ms, pause: validator-3, for: 94ms }
