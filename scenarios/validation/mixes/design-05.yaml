schema: aurigraph.sim/1
name: design-05
seed: 5
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 7, cores: 2, memory: 2GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: parallel }
batching: { maxDelay: 8ms }
storage: { state: memory, cache: 32MB, writeBuffer: 64MB, checkpointInterval: 4s, nonces: ordered }
crypto: { scheme: ml-dsa-44 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: http, host: here }
  transactionSize: 250B
  accounts: { count: 2000000 }
  stages: [ { rate: 20/s, for: rest } ]
  mix:
    - { name: transfer, share: 9% }
    - { name: contract, share: 90%, size: 200B, cpu: 8us, reads: 0, writes: 4, hot: { accounts: 10, share: 30% } }
    - { name: document, share: 1%, size: 6KB }
node: { applyParallelism: 1 }
