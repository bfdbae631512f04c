schema: aurigraph.sim/1
name: design-06
seed: 6
warmup: 20s
duration: 120s
drain: 0s
deployment:
  hosts: []
  containers:
    - { role: validator, count: 1, nodes: 1, cores: 2, memory: 1GB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: parallel }
batching: { maxDelay: 26ms, maxTransactions: 200 }
storage: { state: memory, cache: 16MB, writeBuffer: 8MB, nonces: any }
crypto: { scheme: none }
costs: { base: costs.yaml, diskBandwidth: 10.16MB/s, diskReadIops: 1977/s }
runtime: { start: cold }
workload:
  client: { protocol: driver }
  transactionSize: 128B
  accounts: { count: 30000, skew: { zipf: 0.99 } }
  stages: [ { rate: 10080/s, for: rest } ]
  records: { existing: 186822 }
  mix:
    - { name: changes, share: 100%, writes: 0, records: { changes: 1, size: 200B } }
node: { applyParallelism: 1 }
live: { emulateHardware: true }
mempool: { maxTransactions: 1K }
