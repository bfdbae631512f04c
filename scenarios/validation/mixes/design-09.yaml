schema: aurigraph.sim/1
name: design-09
seed: 9
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: parallel }
batching: { maxDelay: 44ms }
storage: { state: memory, cache: 8MB, writeBuffer: 64MB, checkpointInterval: 4s, nonces: ordered }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc-batch, host: here }
  transactionSize: 1500B
  accounts: { count: 2000000 }
  stages: [ { rate: 1399/s, for: rest } ]
  mix:
    - { name: transfer, share: 49% }
    - { name: contract, share: 50%, size: 600B, cpu: 67us, reads: 0, writes: 1, hot: none }
    - { name: document, share: 1%, size: 12KB }
node: { applyParallelism: 2 }
