schema: aurigraph.sim/1
name: design-32
seed: 32
warmup: 14s
duration: 18s
drain: 0s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25272MB }]
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 0.25, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: leader }
batching: { maxDelay: 15ms }
storage: { state: memory, cache: 8MB, writeBuffer: 16MB, checkpointInterval: 4s, nonces: ordered }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: driver, host: here }
  transactionSize: 128B
  accounts: { count: 1000000 }
  stages: [ { rate: 44890/s, for: rest } ]
