schema: aurigraph.sim/1
name: design-04
seed: 4
warmup: 14s
duration: 8s
drain: 3s
deployment:
  hosts: [ { id: here, cores: 2, memory: 25273MB } ]
  containers:
    - { role: validator, count: 1, nodes: 4, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 2, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: parallel }
batching: { maxDelay: 51ms }
storage: { state: memory, cache: 32MB, writeBuffer: 16MB, checkpointInterval: 4s, nonces: ordered }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { host: here, protocol: driver }
  transactionSize: 128B
  accounts: { count: 1000000 }
  stages: [ { rate: 500000/s, for: rest } ]
