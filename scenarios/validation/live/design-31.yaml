schema: aurigraph.sim/1
name: design-31
seed: 31
warmup: 10s
duration: 12s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
    - { role: slim, count: 1, nodes: 3, cores: 2, memory: 1GB }
network: { nic: 22.6Mbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: parallel }
batching: { maxDelay: 46ms, maxTransactions: 200 }
storage: { state: memory, cache: 8MB, writeBuffer: 64MB, nonces: any }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 250B
  accounts: { count: 30000 }
  stages: [ { rate: 7520/s, for: rest } ]
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
