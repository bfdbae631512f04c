schema: aurigraph.sim/1
name: design-08
seed: 8
warmup: 18s
duration: 18s
drain: 0s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: parallel }
batching: { maxDelay: 12ms }
storage: { state: disk, cache: 8MB, writeBuffer: 16MB, nonces: any }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: http, host: here }
  transactionSize: 128B
  accounts: { count: 30000 }
  stages: [ { rate: 3987/s, for: rest } ]
  mix:
    - { name: transfer, share: 49% }
    - { name: contract, share: 50%, size: 200B, cpu: 24us, reads: 3, writes: 4, hot: { accounts: 10, share: 30% } }
    - { name: document, share: 1%, size: 6KB }
node: { applyParallelism: 1 }
