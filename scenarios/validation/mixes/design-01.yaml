schema: aurigraph.sim/1
name: design-01
seed: 1
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 100ms, dissemination: parallel }
batching: { maxDelay: 5ms }
storage: { state: memory, cache: 8MB, writeBuffer: 8MB, nonces: any }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc-batch, host: here }
  transactionSize: 600B
  accounts: { count: 300000 }
  stages: [ { rate: 796/s, for: rest } ]
  mix:
    - { name: transfer, share: 75% }
    - { name: contract, share: 20%, size: 200B, cpu: 18us, reads: 1, writes: 1, hot: none }
    - { name: document, share: 5%, size: 2KB }
node: { applyParallelism: 2 }
