schema: aurigraph.sim/1
name: design-07
seed: 7
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [ { id: here, cores: 2, memory: 25273MB } ]
  containers:
    - { role: validator, count: 1, nodes: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 2, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 2ms }, local: { latency: 2ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: leader }
batching: { maxDelay: 20ms }
storage: { state: memory, cache: 32MB, writeBuffer: 16MB, checkpointInterval: 4s, nonces: ordered }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { host: here, protocol: grpc-batch }
  transactionSize: 250B
  accounts: { count: 1000000 }
  stages: [ { rate: 20/s, for: rest } ]
live: { emulateNetwork: true }
