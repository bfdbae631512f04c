schema: aurigraph.sim/1
name: seed-321
seed: 321
warmup: 0s
duration: 4000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 4, memory: 16000MB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 512MB }
network: { nic: 1Gbps, default: { latency: { distribution: uniform, min: 10us, max: 30000us }, loss: 0.001 } }
consensus: { electionTimeout: 300ms, heartbeat: 50ms }
batching: { maxTransactions: 100000, maxDelay: 50ms }
storage: { state: memory, checkpointInterval: 50ms, nonces: ordered, cache: 1MB, writeBuffer: 16MB }
workload:
  accounts: { count: 100 }
  stages:
    - { rate: 7000/s, for: rest }
  transactionSize: 32B
  submitTo: business
  client: { failover: true }
  operations: { model: register, clients: 5, think: 100ms }
simulation: { detail: full, segmentSize: 1MB, irregular: 0.01 }
faults: []
safety: { liveness: on }
