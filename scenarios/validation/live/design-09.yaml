schema: aurigraph.sim/1
name: design-09
seed: 9
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 5, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 0.7, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 5ms }, local: { latency: 5ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: parallel }
batching: { maxDelay: 16ms }
storage: { state: memory, cache: 8MB, writeBuffer: 8MB }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: driver, host: here }
  transactionSize: 600B
  accounts: { count: 100000 }
  stages: [ { rate: 97/s, for: rest } ]
live: { emulateNetwork: true }
