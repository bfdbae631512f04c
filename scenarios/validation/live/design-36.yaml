schema: aurigraph.sim/1
name: design-36
seed: 36
warmup: 14s
duration: 18s
drain: 0s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 2, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: parallel }
batching: { maxDelay: 12ms }
storage: { state: memory, cache: 8MB, writeBuffer: 16MB }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc-batch, host: here }
  transactionSize: 250B
  accounts: { count: 300000 }
  stages: [ { rate: 118720/s, for: rest } ]
