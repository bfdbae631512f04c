schema: aurigraph.sim/1
name: design-14
seed: 14
warmup: 14s
duration: 18s
drain: 0s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 5, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: leader }
batching: { maxDelay: 55ms }
storage: { state: disk, cache: 32MB, writeBuffer: 64MB, nonces: any }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc-batch, host: here }
  transactionSize: 128B
  accounts: { count: 300000 }
  stages: [ { rate: 5027/s, for: rest } ]
  mix:
    - { name: transfer, share: 8% }
    - { name: contract, share: 90%, size: 200B, cpu: 12us, reads: 0, writes: 2, hot: { accounts: 1, share: 60% } }
    - { name: document, share: 2%, size: 6KB }
node: { applyParallelism: 2 }
