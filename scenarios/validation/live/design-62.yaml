schema: aurigraph.sim/1
name: design-62
seed: 36
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [ { id: here, cores: 2, memory: 25273MB } ]
  containers:
    - { role: validator, count: 1, nodes: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 2, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 5ms }, local: { latency: 5ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: leader }
batching: { maxDelay: 59ms }
storage: { state: memory, cache: 8MB, writeBuffer: 8MB, checkpointInterval: 4s, nonces: ordered }
crypto: { scheme: ed25519 }
costs: costs-slow.yaml
runtime: { start: cold }
workload:
  client: { host: here, protocol: http }
  transactionSize: 250B
  accounts: { count: 1000000 }
  stages: [ { rate: 20/s, for: rest } ]
live: { emulateNetwork: true }
