schema: aurigraph.sim/1
name: design-10
seed: 10
warmup: 18s
duration: 18s
drain: 3s
deployment:
  hosts: [ { id: here, cores: 2, memory: 25273MB } ]
  containers:
    - { role: validator, count: 1, nodes: 5, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 2, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: parallel }
batching: { maxDelay: 49ms }
storage: { state: memory, cache: 32MB, writeBuffer: 64MB, checkpointInterval: 4s, nonces: ordered }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { host: here, protocol: grpc }
  transactionSize: 128B
  accounts: { count: 1000000 }
  stages: [ { rate: 4653/s, for: rest } ]
