schema: aurigraph.sim/1
name: design-08
seed: 8
warmup: 20s
duration: 50s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 1, nodes: 1, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: leader }
batching: { maxDelay: 28ms, maxTransactions: 200 }
storage: { state: memory, cache: 8MB, writeBuffer: 8MB }
crypto: { scheme: none }
costs: { base: costs.yaml, diskBandwidth: 15.97MB/s, diskReadIops: 2886/s }
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 250B
  accounts: { count: 30000 }
  stages: [ { rate: 5801/s, for: rest } ]
  records: { existing: 768072 }
  mix:
    - { name: reads, share: 40%, writes: 0, records: { reads: 1, size: 200B } }
    - { name: changes, share: 30%, writes: 0, records: { changes: 1, size: 200B } }
    - { name: creates, share: 30%, writes: 0, records: { creates: 1, size: 200B } }
node: { applyParallelism: 1 }
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
