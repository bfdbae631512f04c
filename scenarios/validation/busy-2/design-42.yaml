schema: aurigraph.sim/1
name: design-42
seed: 42
warmup: 16s
duration: 10s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 2ms }, local: { latency: 2ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: leader }
batching: { maxDelay: 36ms }
storage: { state: disk, cache: 8MB, writeBuffer: 16MB, nonces: any }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc-batch, host: here }
  transactionSize: 1500B
  accounts: { count: 100000 }
  stages: [ { rate: 0/s, for: 4s }, { rate: 2352/s, for: rest } ]
live: { emulateNetwork: true }
