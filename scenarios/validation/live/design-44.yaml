schema: aurigraph.sim/1
name: design-44
seed: 6
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [ { id: here, cores: 2, memory: 25273MB } ]
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 2ms }, local: { latency: 2ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: leader }
batching: { maxDelay: 26ms }
storage: { state: disk, cache: 8MB, writeBuffer: 64MB }
crypto: { scheme: none }
costs: costs-slow.yaml
runtime: { start: cold }
workload:
  client: { host: here, protocol: driver }
  transactionSize: 600B
  accounts: { count: 300000 }
  stages: [ { rate: 128/s, for: rest } ]
live: { emulateNetwork: true }
