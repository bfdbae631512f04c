schema: aurigraph.sim/1
name: design-35
seed: 35
warmup: 18s
duration: 18s
drain: 3s
deployment:
  hosts: [ { id: here, cores: 2, memory: 25273MB } ]
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: parallel }
batching: { maxDelay: 49ms }
storage: { state: memory, cache: 8MB, writeBuffer: 16MB, checkpointInterval: 4s, nonces: ordered }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { host: here, protocol: grpc }
  transactionSize: 250B
  accounts: { count: 1000000 }
  stages: [ { rate: 9353/s, for: rest } ]
