schema: aurigraph.sim/1
name: design-16
seed: 16
warmup: 18s
duration: 18s
drain: 0s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: parallel }
batching: { maxDelay: 11ms }
storage: { state: memory, cache: 8MB, writeBuffer: 8MB, nonces: any }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc, host: here }
  transactionSize: 250B
  accounts: { count: 30000 }
  stages: [ { rate: 3908/s, for: rest } ]
  mix:
    - { name: transfer, share: 49% }
    - { name: contract, share: 50%, size: 600B, cpu: 168us, reads: 6, writes: 1, hot: none }
    - { name: document, share: 1%, size: 12KB }
node: { applyParallelism: 1 }
