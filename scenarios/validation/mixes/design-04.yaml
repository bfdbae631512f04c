schema: aurigraph.sim/1
name: design-04
seed: 4
warmup: 14s
duration: 18s
drain: 0s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 0.7, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: parallel }
batching: { maxDelay: 7ms }
storage: { state: memory, cache: 32MB, writeBuffer: 64MB, checkpointInterval: 4s, nonces: ordered }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc-batch, host: here }
  transactionSize: 250B
  accounts: { count: 2000000 }
  stages: [ { rate: 9945/s, for: rest } ]
  mix:
    - { name: transfer, share: 9% }
    - { name: contract, share: 90%, size: 200B, cpu: 12us, reads: 1, writes: 2, hot: { accounts: 1, share: 60% } }
    - { name: document, share: 1%, size: 6KB }
node: { applyParallelism: 2 }
