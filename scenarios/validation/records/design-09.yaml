schema: aurigraph.sim/1
name: design-09
seed: 9
warmup: 20s
duration: 120s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 1, nodes: 1, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: leader }
batching: { maxDelay: 76ms, maxTransactions: 200 }
storage: { state: memory, cache: 16MB, writeBuffer: 8MB, nonces: any }
crypto: { scheme: none }
costs: { base: costs.yaml, diskBandwidth: 8.21MB/s, diskReadIops: 1190/s }
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 128B
  accounts: { count: 30000 }
  stages: [ { rate: 2770/s, for: rest } ]
  records: { existing: 261765 }
  mix:
    - { name: reads, share: 95%, writes: 0, records: { reads: 1, size: 200B } }
    - { name: changes, share: 5%, writes: 0, records: { changes: 1, size: 200B } }
node: { applyParallelism: 1 }
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
