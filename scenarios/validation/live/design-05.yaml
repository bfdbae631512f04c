schema: aurigraph.sim/1
name: design-05
seed: 5
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25272MB }]
  containers:
    - { role: validator, count: 1, nodes: 7, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 5ms }, local: { latency: 5ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: parallel }
batching: { maxDelay: 13ms }
storage: { state: disk, cache: 32MB, writeBuffer: 16MB, nonces: any }
crypto: { scheme: ml-dsa-44 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc, host: here }
  transactionSize: 1500B
  accounts: { count: 300000 }
  stages: [ { rate: 20/s, for: rest } ]
live: { emulateNetwork: true }
