schema: aurigraph.sim/1
name: design-33
seed: 33
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 2, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 5ms }, local: { latency: 5ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: leader }
batching: { maxDelay: 20ms }
storage: { state: disk, cache: 8MB, writeBuffer: 64MB }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc-batch, host: here }
  transactionSize: 128B
  accounts: { count: 30000 }
  stages: [ { rate: 655/s, for: rest } ]
live: { emulateNetwork: true }
