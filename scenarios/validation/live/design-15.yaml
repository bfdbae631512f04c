schema: aurigraph.sim/1
name: design-15
seed: 15
warmup: 10s
duration: 12s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 1, nodes: 1, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
    - { role: slim, count: 1, nodes: 1, cores: 2, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: leader }
batching: { maxDelay: 58ms, maxTransactions: 200 }
storage: { state: disk, cache: 8MB, writeBuffer: 16MB, nonces: any }
crypto: { scheme: none }
costs: { base: costs.yaml, diskReadIops: 1854/s }
runtime: { start: cold }
workload:
  client: { protocol: grpc-batch }
  transactionSize: 250B
  accounts: { count: 500000 }
  stages: [ { rate: 2116/s, for: rest } ]
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
