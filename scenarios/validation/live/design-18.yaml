schema: aurigraph.sim/1
name: design-18
seed: 18
warmup: 16s
duration: 10s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25272MB }]
  containers:
    - { role: validator, count: 1, nodes: 4, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 2, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: leader }
batching: { maxDelay: 33ms }
storage: { state: memory, cache: 32MB, writeBuffer: 16MB, checkpointInterval: 4s, nonces: ordered }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: driver, host: here }
  transactionSize: 1500B
  accounts: { count: 1000000 }
  stages: [ { rate: 0/s, for: 4s }, { rate: 71783/s, for: rest } ]
