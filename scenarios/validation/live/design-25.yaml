schema: aurigraph.sim/1
name: design-25
seed: 25
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 7, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: leader }
batching: { maxDelay: 9ms }
storage: { state: memory, cache: 32MB, writeBuffer: 8MB }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: driver, host: here }
  transactionSize: 128B
  accounts: { count: 300000 }
  stages: [ { rate: 24/s, for: rest } ]
