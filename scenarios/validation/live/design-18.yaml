schema: aurigraph.sim/1
name: design-18
seed: 18
warmup: 16s
duration: 10s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 0.7, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 5ms }, local: { latency: 5ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: parallel }
batching: { maxDelay: 57ms }
storage: { state: memory, cache: 32MB, writeBuffer: 8MB, checkpointInterval: 4s, nonces: ordered }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: http, host: here }
  transactionSize: 1500B
  accounts: { count: 1000000 }
  stages: [ { rate: 0/s, for: 4s }, { rate: 884/s, for: rest } ]
live: { emulateNetwork: true }
