schema: aurigraph.sim/1
name: design-06
seed: 6
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [ { id: here, cores: 2, memory: 25273MB } ]
  containers:
    - { role: validator, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 0.7, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 5ms }, local: { latency: 5ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: leader }
batching: { maxDelay: 17ms }
storage: { state: disk, cache: 32MB, writeBuffer: 64MB }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { host: here, protocol: grpc }
  transactionSize: 250B
  accounts: { count: 100000 }
  stages: [ { rate: 515/s, for: rest } ]
live: { emulateNetwork: true }
