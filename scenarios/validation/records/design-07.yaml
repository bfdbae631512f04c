schema: aurigraph.sim/1
name: design-07
seed: 7
warmup: 20s
duration: 25s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: parallel }
batching: { maxDelay: 28ms, maxTransactions: 200 }
storage: { state: memory, cache: 8MB, writeBuffer: 8MB }
crypto: { scheme: none }
costs: { base: costs.yaml, diskBandwidth: 7.64MB/s, diskReadIops: 1034/s }
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 250B
  accounts: { count: 30000, skew: { zipf: 0.99 } }
  stages: [ { rate: 5314/s, for: rest } ]
  records: { existing: 18578 }
  mix:
    - { name: reads, share: 50%, writes: 0, records: { reads: 1, size: 1000B } }
    - { name: changes, share: 50%, writes: 0, records: { changes: 1, size: 1000B } }
node: { applyParallelism: 1 }
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
