schema: aurigraph.sim/1
name: design-40
seed: 40
warmup: 14s
duration: 18s
drain: 3s
deployment:
  hosts: [ { id: here, cores: 2, memory: 25273MB } ]
  containers:
    - { role: validator, count: 1, nodes: 4, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: leader }
batching: { maxDelay: 10ms }
storage: { state: disk, cache: 8MB, writeBuffer: 8MB }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { host: here, protocol: grpc-batch }
  transactionSize: 128B
  accounts: { count: 30000 }
  stages: [ { rate: 19506/s, for: rest } ]
