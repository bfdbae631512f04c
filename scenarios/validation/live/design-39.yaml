schema: aurigraph.sim/1
name: design-39
seed: 39
warmup: 10s
duration: 12s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 1, nodes: 1, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
    - { role: slim, count: 1, nodes: 3, cores: 2, memory: 1GB }
network: { nic: 28.8Mbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: leader }
batching: { maxDelay: 37ms, maxTransactions: 200 }
storage: { state: memory, cache: 8MB, writeBuffer: 16MB, nonces: any }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 128B
  accounts: { count: 30000 }
  stages: [ { rate: 56080/s, for: rest } ]
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
