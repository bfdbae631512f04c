schema: aurigraph.sim/1
name: design-13
seed: 13
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25272MB }]
  containers:
    - { role: validator, count: 1, nodes: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 0.7, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 2ms }, local: { latency: 2ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: leader }
batching: { maxDelay: 10ms }
storage: { state: memory, cache: 8MB, writeBuffer: 8MB, checkpointInterval: 4s, nonces: ordered }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: http, host: here }
  transactionSize: 128B
  accounts: { count: 2000000 }
  stages: [ { rate: 55/s, for: rest } ]
live: { emulateNetwork: true }
