schema: aurigraph.sim/1
name: design-16
seed: 16
warmup: 18s
duration: 18s
drain: 0s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 4, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: parallel }
batching: { maxDelay: 25ms }
storage: { state: memory, cache: 32MB, writeBuffer: 64MB, checkpointInterval: 4s, nonces: ordered }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: http, host: here }
  transactionSize: 250B
  accounts: { count: 1000000 }
  stages: [ { rate: 6840/s, for: rest } ]
