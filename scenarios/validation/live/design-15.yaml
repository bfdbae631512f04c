schema: aurigraph.sim/1
name: design-15
seed: 15
warmup: 10s
duration: 12s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 1, nodes: 4, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 2, cores: 2, memory: 1GB }
    - { role: slim, count: 1, nodes: 1, cores: 2, memory: 1GB }
network: { nic: 15.5Mbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: leader }
batching: { maxDelay: 31ms, maxTransactions: 200 }
storage: { state: memory, cache: 8MB, writeBuffer: 8MB }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 128B
  accounts: { count: 30000 }
  stages: [ { rate: 27280/s, for: rest } ]
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
