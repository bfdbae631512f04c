schema: aurigraph.sim/1
name: design-10
seed: 10
warmup: 20s
duration: 120s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: parallel }
batching: { maxDelay: 40ms, maxTransactions: 200 }
storage: { state: memory, cache: 8MB, writeBuffer: 8MB, nonces: any }
crypto: { scheme: none }
costs: { base: costs.yaml, diskBandwidth: 6.12MB/s, diskReadIops: 1329/s }
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 250B
  accounts: { count: 30000 }
  stages: [ { rate: 1481/s, for: rest } ]
  records: { existing: 70116 }
  mix:
    - { name: reads, share: 50%, writes: 0, records: { reads: 1, size: 1000B } }
    - { name: changes, share: 50%, writes: 0, records: { changes: 1, size: 1000B } }
node: { applyParallelism: 1 }
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
