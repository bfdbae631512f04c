schema: aurigraph.sim/1
name: design-13
seed: 13
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 5, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: leader }
batching: { maxDelay: 7ms }
storage: { state: disk, cache: 32MB, writeBuffer: 8MB, nonces: any }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc, host: here }
  transactionSize: 128B
  accounts: { count: 300000 }
  stages: [ { rate: 328/s, for: rest } ]
  mix:
    - { name: transfer, share: 75% }
    - { name: contract, share: 20%, size: 200B, cpu: 269us, reads: 1, writes: 2, hot: { accounts: 10, share: 30% } }
    - { name: document, share: 5%, size: 2KB }
node: { applyParallelism: 2 }
