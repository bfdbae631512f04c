schema: aurigraph.sim/1
name: design-11
seed: 11
warmup: 10s
duration: 8s
drain: 3s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 2, cores: 0.7, memory: 1GB, host: here, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: leader }
batching: { maxDelay: 13ms }
storage: { state: disk, cache: 32MB, writeBuffer: 16MB, nonces: any }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: driver, host: here }
  transactionSize: 600B
  accounts: { count: 300000 }
  stages: [ { rate: 99/s, for: rest } ]
  mix:
    - { name: transfer, share: 8% }
    - { name: contract, share: 90%, size: 200B, cpu: 34us, reads: 3, writes: 2, hot: { accounts: 1, share: 60% } }
    - { name: document, share: 2%, size: 2KB }
node: { applyParallelism: 1 }
