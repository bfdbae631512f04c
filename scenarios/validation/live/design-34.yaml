schema: aurigraph.sim/1
name: design-34
seed: 34
warmup: 16s
duration: 10s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 7, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 0.7, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 2ms }, local: { latency: 2ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: parallel }
batching: { maxDelay: 16ms }
storage: { state: memory, cache: 32MB, writeBuffer: 16MB }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc, host: here }
  transactionSize: 128B
  accounts: { count: 300000 }
  stages: [ { rate: 0/s, for: 4s }, { rate: 332/s, for: rest } ]
live: { emulateNetwork: true }
