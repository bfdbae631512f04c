schema: aurigraph.sim/1
name: seed-7
seed: 7
warmup: 0s
duration: 5000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 256MB, disk: { size: 4126MB }, host: host-0, cpuLimit: quota }
    - { role: business, count: 2, nodes: 1, cores: 4, memory: 256MB, storage: { cache: 64MB, writeBuffer: 32MB, writeBuffers: 1 }, node: { threads: 2 }, host: host-1 }
    - { role: slim, count: 2, nodes: 1, cores: 1, memory: 256MB, follow: headers, storage: { writeBuffer: 1MB }, node: { threads: 64 }, host: host-2, cpuLimit: quota }
  quotaPeriod: 10ms
  hosts:
    - { id: host-0, cores: 6, memory: 768MB, smtYield: 0.6, disk: { bandwidth: 8GB/s, syncLatency: 100us, readLatency: 40us, queueDepth: 32, size: 12378MB } }
    - { id: host-1, cores: 8, memory: 512MB, disk: { syncLatency: 100us, readIops: 60K/s, readLatency: 100us } }
    - { id: host-2, cores: 2, memory: 512MB, nic: 1Gbps, disk: { syncLatency: 100us, queueDepth: 80, size: 271MB } }
network:
  nic: 10Gbps
  local: { latency: 1ms, bandwidth: unlimited }
  default: { latency: 30000us }
  window: 1250MB
  messageBatching: { maxDelay: 200us }
  compression: { codec: snappy }
consensus:
  electionTimeout: 300ms
  heartbeatJitter: 5ms
  preVote: false
  checkQuorum: false
  heartbeat: 50ms
  dissemination: leader
  maxAppendEntries: 20
  appendDelay: 5ms
  promotionLag: 10
batching: { maxTransactions: 20, maxDelay: 5ms, maxBytes: 3015000B }
crypto: { scheme: none }
mempool: { maxBytes: 73MB }
storage:
  state: memory
  checkpointInterval: 1s
  nonces: any
  cache: 32MB
  writeBuffer: 32MB
  compression: none
  dataSize: 1MB
workload:
  accounts: { count: 10000 }
  stages:
    - { rate: 200/s, for: rest }
  transactionSize: 1000000B
  submitTo: business
  imbalance: { zipf: 1 }
  retry: { after: 10ms, max: 1, timeout: 300ms }
  operations: { model: key-value, keys: 10, clients: 2, think: 100ms }
node: { applyParallelism: 16 }
runtime: { startup: 200ms, pauses: { every: 300ms, length: 1ms } }
machine: { coreSpeed: 0.5, cryptoSpeed: 0.25 }
costs: { diskSyncLatency: 2ms, diskBandwidth: 8GB/s, diskReadIops: 1M/s, diskReadLatency: 40us }
simulation: { detail: sizes }
safety: { liveness: on }
faults:
  - { at: 824ms, isolate: validator-2, for: 3500ms }
  - { at: 329ms, link: { from: validator-2, to: business-1 }, latency: 400us, loss: 0.8, for: 4ms }
  - { at: 548ms, reset: { from: slim-1, to: slim-2 } }
  - { at: 549ms, link: { from: business-2, to: slim-1 }, latency: 8.9ms, loss: 0.25, for: 14ms }
  - { at: 559ms, reset: { from: validator-2, to: validator-3 } }
  - { at: 956ms, reset: { from: slim-2, to: validator-3 } }
  - { at: 997ms, link: { from: slim-1, to: slim-2 }, latency: 300us, loss: 0.83, for: 34ms }
  - { at: 1199ms, reset: { from: business-2, to: validator-1 } }
  - { at: 1222ms, reset: { from: business-2, to: business-1 } }
  - { at: 1412ms, reset: { from: validator-2, to: slim-2 } }
  - { at: 1657ms, link: { from: slim-2, to: business-1 }, latency: 1.6ms, loss: 0.54, bandwidth: 1000Kbps, oneWay: true, for: 40ms }
  - { at: 2153ms, duplicate: validator-2, delay: 9ms, for: 77ms }
  - { at: 2196ms, crash: slim-1, restartAfter: 4ms, disk: kept }
  - { at: 2297ms, crash: slim-2, restartAfter: 1ms, disk: damaged }
  - { at: 2507ms, reset: { from: validator-2, to: validator-1 } }
  - { at: 2823ms, reset: { from: slim-1, to: validator-2 } }
  - { at: 2.84s, reset: { from: business-1, to: validator-3 } }
  - { at: 3082ms, link: { from: slim-1, to: validator-1 }, latency: 8.9ms, loss: 0.63, for: 4ms }
  - { at: 3105ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 3148ms, reset: { from: business-1, to: business-2 } }
  - { at: 3208ms, link: { from: business-1, to: slim-1 }, loss: 0.16, bandwidth: 20Kbps, oneWay: true, for: 33ms }
  - { at: 3274ms, link: { from: business-1, to: validator-3 }, latency: 1.6ms, loss: 0.58, for: 71ms }
  - { at: 3.29s, crash: validator-2, restartAfter: 15ms, disk: damaged }
  - { at: 3.82s, reset: { from: business-2, to: slim-1 } }
  - { at: 3859ms, reset: { from: business-2, to: validator-3 } }
  - { at: 4536ms, crash: slim-1, restartAfter: 6ms, disk: unsynced }
  - { at: 4993ms, link: { from: slim-1, to: validator-1 }, bandwidth: 1470Kbps, for: 1ms }
