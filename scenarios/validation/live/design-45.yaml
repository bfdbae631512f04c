schema: aurigraph.sim/1
name: design-45
seed: 45
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 2, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: leader }
batching: { maxDelay: 8ms }
storage: { state: memory, cache: 32MB, writeBuffer: 16MB }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: http, host: here }
  transactionSize: 600B
  accounts: { count: 100000 }
  stages: [ { rate: 20/s, for: rest } ]
