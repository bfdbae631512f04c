schema: aurigraph.sim/1
name: design-05
seed: 5
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 2, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: parallel }
batching: { maxDelay: 7ms }
storage: { state: memory, cache: 8MB, writeBuffer: 64MB, checkpointInterval: 4s, nonces: ordered }
crypto: { scheme: ml-dsa-44 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: http, host: here }
  transactionSize: 128B
  accounts: { count: 2000000 }
  stages: [ { rate: 28/s, for: rest } ]
