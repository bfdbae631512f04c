schema: aurigraph.sim/1
name: design-12
seed: 12
warmup: 14s
duration: 18s
drain: 0s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 2, cores: 0.7, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: parallel }
batching: { maxDelay: 18ms }
storage: { state: disk, cache: 8MB, writeBuffer: 8MB, nonces: any }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: driver, host: here }
  transactionSize: 128B
  accounts: { count: 300000 }
  stages: [ { rate: 7357/s, for: rest } ]
  mix:
    - { name: transfer, share: 5% }
    - { name: contract, share: 90%, size: 200B, cpu: 6us, reads: 1, writes: 4, hot: { accounts: 10, share: 30% } }
    - { name: document, share: 5%, size: 12KB }
node: { applyParallelism: 2 }
