schema: aurigraph.sim/1
name: design-41
seed: 41
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 0.7, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 2ms }, local: { latency: 2ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: parallel }
batching: { maxDelay: 33ms }
storage: { state: disk, cache: 8MB, writeBuffer: 8MB }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: driver, host: here }
  transactionSize: 250B
  accounts: { count: 30000 }
  stages: [ { rate: 2914/s, for: rest } ]
live: { emulateNetwork: true }
