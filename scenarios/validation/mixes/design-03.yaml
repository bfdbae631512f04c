schema: aurigraph.sim/1
name: design-03
seed: 3
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 5, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 2, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 5ms }, local: { latency: 5ms, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 50ms, dissemination: leader }
batching: { maxDelay: 18ms }
storage: { state: disk, cache: 32MB, writeBuffer: 16MB, nonces: any }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc, host: here }
  transactionSize: 1500B
  accounts: { count: 100000 }
  stages: [ { rate: 20/s, for: rest } ]
  mix:
    - { name: transfer, share: 48% }
    - { name: contract, share: 50%, size: 600B, cpu: 456us, reads: 6, writes: 2, hot: { accounts: 1, share: 60% } }
    - { name: document, share: 2%, size: 12KB }
node: { applyParallelism: 1 }
live: { emulateNetwork: true }
