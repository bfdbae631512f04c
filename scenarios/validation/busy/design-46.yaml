schema: aurigraph.sim/1
name: design-46
seed: 46
warmup: 16s
duration: 10s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 4, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 2ms }, local: { latency: 2ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: parallel }
batching: { maxDelay: 32ms }
storage: { state: disk, cache: 8MB, writeBuffer: 16MB, nonces: any }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc, host: here }
  transactionSize: 1500B
  accounts: { count: 30000 }
  stages: [ { rate: 0/s, for: 4s }, { rate: 1077/s, for: rest } ]
live: { emulateNetwork: true }
