schema: aurigraph.sim/1
name: design-07
seed: 7
warmup: 10s
duration: 12s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: parallel }
batching: { maxDelay: 32ms, maxTransactions: 200 }
storage: { state: disk, cache: 8MB, writeBuffer: 64MB, nonces: any }
crypto: { scheme: none }
costs: { base: costs.yaml, diskReadIops: 1211/s }
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 128B
  accounts: { count: 500000 }
  stages: [ { rate: 1785/s, for: rest } ]
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
