schema: aurigraph.sim/1
name: design-35
seed: 35
warmup: 10s
duration: 12s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 1, nodes: 4, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: parallel }
batching: { maxDelay: 55ms, maxTransactions: 200 }
storage: { state: disk, cache: 32MB, writeBuffer: 16MB, nonces: any }
crypto: { scheme: none }
costs: { base: costs.yaml, diskReadIops: 573/s }
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 250B
  accounts: { count: 500000 }
  stages: [ { rate: 152/s, for: rest } ]
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
