schema: aurigraph.sim/1
name: design-04
seed: 4
warmup: 20s
duration: 120s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 1, nodes: 1, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: leader }
batching: { maxDelay: 47ms, maxTransactions: 200 }
storage: { state: memory, cache: 8MB, writeBuffer: 8MB, nonces: any }
crypto: { scheme: none }
costs: { base: costs.yaml, diskBandwidth: 14.03MB/s, diskReadIops: 2502/s }
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 128B
  accounts: { count: 30000 }
  stages: [ { rate: 1909/s, for: rest } ]
  records: { existing: 29326 }
  mix:
    - { name: reads, share: 50%, writes: 0, records: { reads: 1, size: 4000B } }
    - { name: changes, share: 50%, writes: 0, records: { changes: 1, size: 4000B } }
node: { applyParallelism: 1 }
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
