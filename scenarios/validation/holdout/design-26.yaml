schema: aurigraph.sim/1
name: design-26
seed: 26
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [ { id: here, cores: 2, memory: 25273MB } ]
  containers:
    - { role: validator, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 5ms }, local: { latency: 5ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: parallel }
batching: { maxDelay: 7ms }
storage: { state: disk, cache: 8MB, writeBuffer: 8MB }
crypto: { scheme: ml-dsa-44 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { host: here, protocol: driver }
  transactionSize: 600B
  accounts: { count: 30000 }
  stages: [ { rate: 58/s, for: rest } ]
live: { emulateNetwork: true }
