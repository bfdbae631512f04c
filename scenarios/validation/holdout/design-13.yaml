schema: aurigraph.sim/1
name: design-13
seed: 13
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [ { id: here, cores: 2, memory: 25273MB } ]
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 5ms }, local: { latency: 5ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: leader }
batching: { maxDelay: 15ms }
storage: { state: disk, cache: 32MB, writeBuffer: 64MB }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { host: here, protocol: driver }
  transactionSize: 128B
  accounts: { count: 100000 }
  stages: [ { rate: 82/s, for: rest } ]
live: { emulateNetwork: true }
