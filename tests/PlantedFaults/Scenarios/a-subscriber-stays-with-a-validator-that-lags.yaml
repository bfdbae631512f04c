schema: aurigraph.sim/1
name: seed-43
seed: 43
warmup: 0s
duration: 2000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 2, cores: 1, memory: 768MB, disk: { size: 525MB } }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 512MB, storage: { cache: 64MB } }
    - { role: slim, count: 1, nodes: 1, cores: 2, memory: 16000MB, storage: { cache: 64MB, writeBuffer: 1MB }, node: { threads: 2 } }
  process: node
network:
  nic: 1Gbps
  local: { bandwidth: 1Gbps }
  default: { bandwidth: 10Gbps, latency: 1200us }
  chunk: 1KB
  messageBatching: { maxDelay: 200us }
consensus:
  electionTimeout: 120ms
  heartbeatJitter: 5ms
  quorum: supermajority
  heartbeat: 20ms
  dissemination: leader
  maxInflightAppends: 8
  appendDelay: 10ms
  retainedEntries: 1
batching: { maxTransactions: 1, maxDelay: 5ms }
mempool: { maxBytes: 5250B, maxTransactions: 200 }
storage: { nonces: any, cache: 64MB, writeBuffer: 32MB, writeBuffers: 4, compression: none, retention: 1s }
workload:
  accounts: { count: 600, skew: { zipf: 2 } }
  stages:
    - { rate: 20/s, for: rest }
  transactionSize: 250B
  submitTo: slim
  client: { failover: false }
  mix:
    - { name: kind-1, share: 0.5, size: 3000B, cpu: 200us, reads: 1, writes: 1, hot: { accounts: 1, share: 0.3 } }
    - { name: kind-2, share: 0.5 }
crypto: { verify: every-validator }
node: { threads: 1, threadStack: 96KB, applyParallelism: 2 }
runtime: { base: 50MB }
machine: { coreSpeed: 0.5 }
costs: { diskBandwidth: 8GB/s, diskReadIops: 1M/s, diskReadLatency: 40us, applyPerTransaction: 10000us }
simulation: { detail: full, segmentSize: 200KB, irregular: 0.3 }
faults:
  - { at: 246ms, slow: follower, cpu: 0.01, for: 14s }
safety: { liveness: on }
