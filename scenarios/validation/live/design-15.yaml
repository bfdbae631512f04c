schema: aurigraph.sim/1
name: design-15
seed: 15
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [ { id: here, cores: 2, memory: 25273MB } ]
  containers:
    - { role: validator, count: 1, nodes: 4, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 5ms }, local: { latency: 5ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms }
batching: { maxDelay: 12ms }
storage: { state: disk, cache: 8MB, writeBuffer: 8MB }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { host: here }
  transactionSize: 128B
  accounts: { count: 100000 }
  stages: [ { rate: 20/s, for: rest } ]
live: { emulateNetwork: true }
