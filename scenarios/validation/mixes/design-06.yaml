schema: aurigraph.sim/1
name: design-06
seed: 6
warmup: 14s
duration: 18s
drain: 0s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 5, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: leader }
batching: { maxDelay: 49ms }
storage: { state: memory, cache: 32MB, writeBuffer: 8MB, nonces: any }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: driver, host: here }
  transactionSize: 250B
  accounts: { count: 30000 }
  stages: [ { rate: 10982/s, for: rest } ]
  mix:
    - { name: transfer, share: 75% }
    - { name: contract, share: 20%, size: 600B, cpu: 241us, reads: 0, writes: 2, hot: none }
    - { name: document, share: 5%, size: 12KB }
node: { applyParallelism: 2 }
