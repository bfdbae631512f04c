schema: aurigraph.sim/1
name: design-12
seed: 12
warmup: 20s
duration: 25s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 1, nodes: 1, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: parallel }
batching: { maxDelay: 76ms, maxTransactions: 200 }
storage: { state: memory, cache: 8MB, writeBuffer: 8MB }
crypto: { scheme: none }
costs: { base: costs.yaml, diskBandwidth: 12.93MB/s, diskReadIops: 2201/s }
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 250B
  accounts: { count: 30000 }
  stages: [ { rate: 2439/s, for: rest } ]
  records: { existing: 2445 }
  mix:
    - { name: changes, share: 100%, writes: 0, records: { changes: 1, size: 4000B } }
node: { applyParallelism: 1 }
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
