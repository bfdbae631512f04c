schema: aurigraph.sim/1
name: design-07
seed: 7
warmup: 20s
duration: 120s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 1, nodes: 1, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: parallel }
batching: { maxDelay: 30ms, maxTransactions: 200 }
storage: { state: memory, cache: 16MB, writeBuffer: 8MB, nonces: any }
crypto: { scheme: none }
costs: { base: costs.yaml, diskBandwidth: 10.21MB/s, diskReadIops: 2232/s }
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 250B
  accounts: { count: 30000, skew: { zipf: 0.99 } }
  stages: [ { rate: 3937/s, for: rest } ]
  records: { existing: 285298 }
  mix:
    - { name: reads, share: 40%, writes: 0, records: { reads: 1, size: 1000B } }
    - { name: changes, share: 30%, writes: 0, records: { changes: 1, size: 1000B } }
    - { name: creates, share: 30%, writes: 0, records: { creates: 1, size: 1000B } }
node: { applyParallelism: 1 }
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
