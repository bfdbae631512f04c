schema: aurigraph.sim/1
name: design-04
seed: 4
warmup: 20s
duration: 25s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 1, nodes: 1, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: leader }
batching: { maxDelay: 65ms, maxTransactions: 200 }
storage: { state: memory, cache: 16MB, writeBuffer: 8MB }
crypto: { scheme: none }
costs: { base: costs.yaml, diskBandwidth: 12.96MB/s, diskReadIops: 1103/s }
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 250B
  accounts: { count: 30000, skew: { zipf: 0.99 } }
  stages: [ { rate: 1160/s, for: rest } ]
  records: { existing: 251126 }
  mix:
    - { name: reads, share: 10%, writes: 0, records: { reads: 1, size: 1000B } }
    - { name: creates, share: 90%, writes: 0, records: { creates: 1, size: 1000B } }
node: { applyParallelism: 1 }
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
