schema: aurigraph.sim/1
name: design-44
seed: 44
warmup: 14s
duration: 18s
drain: 0s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: parallel }
batching: { maxDelay: 42ms }
storage: { state: memory, cache: 32MB, writeBuffer: 8MB, checkpointInterval: 4s, nonces: ordered }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: driver, host: here }
  transactionSize: 250B
  accounts: { count: 1000000 }
  stages: [ { rate: 269329/s, for: rest } ]
