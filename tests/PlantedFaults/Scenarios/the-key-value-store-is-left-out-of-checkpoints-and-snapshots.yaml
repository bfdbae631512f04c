schema: aurigraph.sim/1
name: seed-4
seed: 4
warmup: 0s
duration: 1600ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 1, memory: 1024MB, storage: { writeBuffers: 3 }, host: host-0 }
    - { role: business, count: 1, nodes: 1, cores: 0.5, memory: 1024MB, host: host-1 }
  onMemoryLimit: reject
  quotaPeriod: 10ms
  hosts:
    - { id: host-0, cores: 6, memory: 5120MB, smtYield: 0.6, nic: 1Gbps, disk: { bandwidth: 8GB/s } }
    - { id: host-1, cores: 2, memory: 1024MB, smtYield: 0.6 }
network: { nic: 25Gbps, default: { bandwidth: 1Gbps, latency: 500us } }
consensus: { electionTimeout: 50ms, checkQuorum: false, heartbeat: 16ms, dissemination: leader, snapshotRate: 20MB }
batching: { policy: waiting, underWay: 1, maxTransactions: 100000, maxDelay: 20ms }
storage: { nonces: any, cache: 32MB, writeBuffer: 32MB, sync: none }
workload:
  accounts: { count: 10 }
  stages:
    - { rampTo: 100/s, over: 400ms }
    - { rate: 50/s, for: rest }
  transactionSize: 2000B
  submitTo: validator
  client: { failover: true }
  operations: { model: register, clients: 5, think: 50ms }
runtime: { start: cold }
costs: { diskQueueDepth: 80 }
simulation: { detail: full, segmentSize: 1KB, irregular: 0.1 }
safety: { liveness: on }
faults:
  - { at: 108ms, diskError: validator-4, requests: writes, for: 33ms }
  - { at: 760ms, memory: validator-container-5, take: 110MB, for: 20ms }
  - { at: 967ms, diskError: leader, requests: reads, for: 58ms }
  - { at: 1507ms, diskError: validator-4, requests: writes, for: 20ms }
