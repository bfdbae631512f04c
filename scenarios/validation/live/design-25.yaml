schema: aurigraph.sim/1
name: design-25
seed: 25
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25272MB }]
  containers:
    - { role: validator, count: 1, nodes: 7, cores: 2, memory: 2GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: parallel }
batching: { maxDelay: 35ms }
storage: { state: memory, cache: 32MB, writeBuffer: 8MB, checkpointInterval: 4s, nonces: ordered }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc, host: here }
  transactionSize: 250B
  accounts: { count: 1000000 }
  stages: [ { rate: 146/s, for: rest } ]
