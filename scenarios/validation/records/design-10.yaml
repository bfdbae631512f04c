schema: aurigraph.sim/1
name: design-10
seed: 10
warmup: 20s
duration: 25s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 1, nodes: 1, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: leader }
batching: { maxDelay: 47ms, maxTransactions: 200 }
storage: { state: memory, cache: 16MB, writeBuffer: 8MB }
crypto: { scheme: none }
costs: { base: costs.yaml, diskBandwidth: 9.25MB/s, diskReadIops: 2605/s }
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 250B
  accounts: { count: 30000, skew: { zipf: 0.99 } }
  stages: [ { rate: 1840/s, for: rest } ]
  records: { existing: 130695 }
  mix:
    - { name: reads, share: 10%, writes: 0, records: { reads: 1, size: 1000B } }
    - { name: creates, share: 90%, writes: 0, records: { creates: 1, size: 1000B } }
node: { applyParallelism: 1 }
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
