schema: aurigraph.sim/1
name: design-48
seed: 48
warmup: 18s
duration: 18s
drain: 0s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 7, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 2, cores: 0.53, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: leader }
batching: { maxDelay: 6ms }
storage: { state: disk, cache: 8MB, writeBuffer: 16MB }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc, host: here }
  transactionSize: 128B
  accounts: { count: 30000 }
  stages: [ { rate: 2080/s, for: rest } ]
