schema: aurigraph.sim/1
name: design-02
seed: 2
warmup: 18s
duration: 18s
drain: 0s
deployment:
  hosts: [{ id: here, cores: 2, memory: 25273MB }]
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, nodes: 2, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, default: { latency: 10us }, local: { latency: 10us, bandwidth: 25Gbps } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: leader }
batching: { maxDelay: 10ms }
storage: { state: disk, cache: 8MB, writeBuffer: 16MB, nonces: any }
crypto: { scheme: none }
costs: costs.yaml
runtime: { start: cold }
workload:
  client: { protocol: grpc, host: here }
  transactionSize: 128B
  accounts: { count: 300000 }
  stages: [ { rate: 2444/s, for: rest } ]
  mix:
    - { name: transfer, share: 48% }
    - { name: contract, share: 50%, size: 600B, cpu: 144us, reads: 6, writes: 1, hot: none }
    - { name: document, share: 2%, size: 2KB }
node: { applyParallelism: 1 }
