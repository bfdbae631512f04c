schema: aurigraph.sim/1
name: design-08
seed: 8
warmup: 18s
duration: 18s
drain: 0s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: leader }
batching: { maxDelay: 35ms }
storage: { state: memory, cache: 32MB, writeBuffer: 8MB }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc, host: here }
  transactionSize: 250B
  accounts: { count: 300000 }
  stages: [ { rate: 5089/s, for: rest } ]
