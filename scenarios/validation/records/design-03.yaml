schema: aurigraph.sim/1
name: design-03
seed: 3
warmup: 20s
duration: 25s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: parallel }
batching: { maxDelay: 56ms, maxTransactions: 200 }
storage: { state: memory, cache: 8MB, writeBuffer: 8MB }
crypto: { scheme: none }
costs: { base: costs.yaml, diskBandwidth: 9.13MB/s, diskReadIops: 1675/s }
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 128B
  accounts: { count: 30000 }
  stages: [ { rate: 7240/s, for: rest } ]
  records: { existing: 42893 }
  mix:
    - { name: reads, share: 50%, writes: 0, records: { reads: 1, size: 200B } }
    - { name: changes, share: 50%, writes: 0, records: { changes: 1, size: 200B } }
node: { applyParallelism: 1 }
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
