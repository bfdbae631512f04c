schema: aurigraph.sim/1
name: design-13
seed: 13
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: leader }
batching: { maxDelay: 34ms }
storage: { state: disk, cache: 32MB, writeBuffer: 64MB }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc-batch, host: here }
  transactionSize: 1500B
  accounts: { count: 30000 }
  stages: [ { rate: 61/s, for: rest } ]
