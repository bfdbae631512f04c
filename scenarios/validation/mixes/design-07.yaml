schema: aurigraph.sim/1
name: design-07
seed: 7
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 0.7, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 2ms }, local: { latency: 2ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: leader }
batching: { maxDelay: 33ms }
storage: { state: disk, cache: 8MB, writeBuffer: 8MB, nonces: any }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: driver, host: here }
  transactionSize: 128B
  accounts: { count: 100000 }
  stages: [ { rate: 95/s, for: rest } ]
  mix:
    - { name: transfer, share: 75% }
    - { name: contract, share: 20%, size: 600B, cpu: 163us, reads: 3, writes: 2, hot: none }
    - { name: document, share: 5%, size: 6KB }
node: { applyParallelism: 2 }
live: { emulateNetwork: true }
