schema: aurigraph.sim/1
name: design-29
seed: 29
warmup: 14s
duration: 18s
drain: 3s
deployment:
  hosts: [ { id: here, cores: 2, memory: 25273MB } ]
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 2, cores: 0.7, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: leader }
batching: { maxDelay: 32ms }
storage: { state: disk, cache: 32MB, writeBuffer: 16MB }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { host: here, protocol: grpc-batch }
  transactionSize: 128B
  accounts: { count: 300000 }
  stages: [ { rate: 3220/s, for: rest } ]
