schema: aurigraph.sim/1
name: seed-47
seed: 47
warmup: 0s
duration: 2000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 1, memory: 512MB }
    - { role: business, count: 1, nodes: 1, cores: 4, memory: 1024MB, storage: { writeBuffer: 1MB } }
network: { nic: 10Gbps, messageBatching: { maxDelay: 2ms } }
consensus: { electionTimeout: 120ms, quorum: supermajority, heartbeat: 30ms, maxAppendBytes: 64MB }
batching: { maxTransactions: 100, maxDelay: 150ms }
storage: { nonces: any, cache: 64MB, writeBuffer: 256KB, writeAmplification: 1, retention: 200ms }
workload:
  accounts: { count: 10, skew: { zipf: 2 } }
  stages:
    - { rate: 100/s, for: 1000ms }
    - { rate: 0/s, for: rest }
  transactionSize: 2000B
  submitTo: business
  imbalance: { zipf: 4 }
  client: { failover: false }
  operations: { model: register, clients: 5, think: 100ms }
  mix:
    - { name: kind-1, share: 1, size: 3000B, cpu: 100us, reads: 1, writes: 3, hot: { accounts: 3, share: 1 } }
costs: { diskSyncLatency: 5ms, diskReadBandwidth: 500MB/s }
simulation: { detail: full, segmentSize: 1KB, irregular: 0.3 }
node: { applyParallelism: 3 }
safety: { liveness: on }
faults:
  - { at: 433ms, isolate: business-1, for: 4s }
  - { at: 104ms, transfer: validator-1 }
  - { at: 140ms, reset: { from: business-1, to: validator-3 } }
  - { at: 276ms, transfer: validator-3 }
  - { at: 326ms, stall: business-1, for: 8ms }
  - { at: 364ms, reset: { from: business-1, to: validator-1 } }
  - { at: 386ms, clock: business-container-1, jump: 15ms, rate: 0.9999, for: 71ms }
  - { at: 403ms, reset: { from: business-1, to: validator-2 } }
  - { at: 410ms, diskError: business-1, requests: writes, for: 57ms }
  - { at: 513ms, transfer: validator-1 }
  - { at: 524ms, transfer: validator-2 }
  - { at: 590ms, duplicate: business-1, delay: 20ms, for: 16ms }
  - { at: 672ms, diskError: business-1, requests: reads, for: 10ms }
  - { at: 773ms, transfer: validator-2 }
  - { at: 799ms, transfer: validator-2 }
  - { at: 814ms, duplicate: business-1, delay: 1ms, for: 5ms }
  - { at: 849ms, partition: [[business-1], [rest]], for: 2ms }
  - { at: 887ms, partition: [[business-1], [rest]], for: 3ms }
  - { at: 920ms, clock: business-1, jump: 2ms, ahead: 24279s, for: 51ms }
  - { at: 946ms, transfer: validator-1 }
  - { at: 1056ms, partition: [[business-1], [rest]], for: 1ms }
  - { at: 1094ms, transfer: validator-1 }
  - { at: 1218ms, transfer: validator-3 }
  - { at: 1.22s, transfer: validator-3 }
  - { at: 1261ms, clock: business-1, jump: 1ms, rate: 0.9941, for: 2ms }
  - { at: 1307ms, transfer: validator-3 }
  - { at: 1.35s, partition: [[business-1], [rest]], oneWay: true, for: 2ms }
  - { at: 1366ms, partition: [[business-1], [rest]], for: 2ms }
  - { at: 1486ms, duplicate: business-1, delay: 2ms, for: 1ms }
  - { at: 1605ms, transfer: validator-2 }
  - { at: 1656ms, transfer: validator-2 }
  - { at: 1724ms, clock: business-1, jump: 84ms, ahead: 1766s, for: 40ms }
  - { at: 1776ms, transfer: validator-2 }
  - { at: 1935ms, reset: { from: business-1, to: validator-1 } }
  - { at: 1977ms, transfer: validator-2 }
  - { at: 1981ms, transfer: validator-3 }
  - { at: 1991ms, partition: [[business-1], [rest]], oneWay: true, for: 1ms }
