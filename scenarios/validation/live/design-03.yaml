schema: aurigraph.sim/1
name: design-03
seed: 3
warmup: 10s
duration: 12s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 1, nodes: 3, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 2, cores: 2, memory: 1GB }
    - { role: slim, count: 1, nodes: 3, cores: 2, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: leader }
batching: { maxDelay: 66ms, maxTransactions: 200 }
storage: { state: memory, cache: 32MB, writeBuffer: 8MB, nonces: any }
crypto: { scheme: none }
costs: { base: costs.yaml, diskBandwidth: 5.72MB/s }
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 600B
  accounts: { count: 30000 }
  stages: [ { rate: 4113/s, for: rest } ]
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
