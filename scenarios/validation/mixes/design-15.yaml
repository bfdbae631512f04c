schema: aurigraph.sim/1
name: design-15
seed: 15
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 7, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 2ms }, local: { latency: 2ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: parallel }
batching: { maxDelay: 27ms }
storage: { state: memory, cache: 8MB, writeBuffer: 16MB, nonces: any }
crypto: { scheme: ed25519 }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: http, host: here }
  transactionSize: 250B
  accounts: { count: 30000 }
  stages: [ { rate: 332/s, for: rest } ]
  mix:
    - { name: transfer, share: 9% }
    - { name: contract, share: 90%, size: 600B, cpu: 6us, reads: 6, writes: 4, hot: none }
    - { name: document, share: 1%, size: 6KB }
node: { applyParallelism: 1 }
live: { emulateNetwork: true }
