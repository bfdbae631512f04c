schema: aurigraph.sim/1
name: design-08
seed: 8
warmup: 20s
duration: 120s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: leader }
batching: { maxDelay: 33ms, maxTransactions: 200 }
storage: { state: memory, cache: 8MB, writeBuffer: 8MB, nonces: any }
crypto: { scheme: none }
costs: { base: costs.yaml, diskBandwidth: 8.99MB/s, diskReadIops: 1966/s }
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 128B
  accounts: { count: 30000 }
  stages: [ { rate: 805/s, for: rest } ]
  records: { existing: 6064 }
  mix:
    - { name: reads, share: 10%, writes: 0, records: { reads: 1, size: 4000B } }
    - { name: creates, share: 90%, writes: 0, records: { creates: 1, size: 4000B } }
node: { applyParallelism: 1 }
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
