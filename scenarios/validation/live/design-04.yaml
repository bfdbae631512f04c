schema: aurigraph.sim/1
name: design-04
seed: 4
warmup: 14s
duration: 18s
drain: 0s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 2, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: parallel }
batching: { maxDelay: 32ms }
storage: { state: memory, cache: 8MB, writeBuffer: 64MB }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: driver, host: here }
  transactionSize: 128B
  accounts: { count: 30000 }
  stages: [ { rate: 12276/s, for: rest } ]
node: { threads: 1 }
