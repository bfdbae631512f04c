schema: aurigraph.sim/1
name: seed-18
seed: 18
warmup: 0s
duration: 2000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 4, memory: 10496MB, storage: { writeBuffer: 1MB }, node: { threads: 64 }, disk: { size: 403MB }, host: host-0 }
    - { role: business, count: 1, nodes: 1, cores: 1, memory: 16000MB, storage: { writeBuffers: 1 }, node: { threads: 2 }, disk: { size: 135MB }, host: host-1, cpuLimit: quota }
    - { role: slim, count: 1, nodes: 1, cores: 2, memory: 1024MB, storage: { cache: 64MB, writeBuffer: 1MB }, node: { threads: 2 }, host: host-2 }
  onMemoryLimit: reject
  quotaPeriod: 10ms
  hosts:
    - { id: host-0, cores: 20, memory: 52480MB, smtYield: 0.6, disk: { bandwidth: 500MB/s, syncLatency: 2ms, readLatency: 40us } }
    - { id: host-1, cores: 2, memory: 16000MB, smtYield: 0.6, nic: 100Gbps, disk: { readIops: 60K/s, readLatency: 100us, queueDepth: 80, size: 135MB } }
    - { id: host-2, cores: 2, memory: 1024MB, smtYield: 0.6, disk: { bandwidth: 500MB/s, syncLatency: 100us, size: 470MB } }
network:
  nic: 1Gbps
  local: { latency: 1us }
  default: { bandwidth: 10Gbps }
  window: 130MB
  peerBuffer: 100MB
  messageBatching: { maxDelay: 2ms }
consensus:
  electionTimeout: 300ms
  heartbeatJitter: 5ms
  preVote: false
  leaseReads: true
  clockDrift: 0
  diskStallTimeout: 1000ms
  heartbeat: 100ms
  dissemination: leader
  maxAppendBytes: 1KB
  appendDelay: 5ms
  retainedEntries: 1
  snapshotRate: 20MB
batching: { maxTransactions: 100000, maxDelay: 1ms }
mempool: { maxBytes: 5GB }
storage:
  state: memory
  nonces: any
  engine: memory
  cache: 64MB
  writeBuffer: 32MB
  writeAmplification: 30
  retention: 1s
workload:
  accounts: { count: 1000000, skew: { zipf: 0.5 } }
  stages:
    - { rate: 50/s, for: rest }
  transactionSize: 500000B
  submitTo: validator
  client: { latency: 20ms }
  retry: { after: 10ms, max: 2 }
runtime: { start: cold, base: 150MB }
node: { threadStack: 96KB }
machine: { cryptoSpeed: 4 }
costs: { diskSyncLatency: 5ms, diskBandwidth: 8GB/s, diskReadBandwidth: 500MB/s }
safety: { liveness: on }
simulation: { closing: true }
faults:
  - { at: 455ms, crash: validator-4, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 455ms, crash: business-1, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 20ms, stall: validator-1, for: 80ms }
  - { at: 100ms, crash: validator-1, restartAfter: 60ms, crashes: 1, disk: torn }
  - { at: 100ms, crash: validator-2, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 20ms, stall: validator-3, for: 250ms }
  - { at: 100ms, crash: validator-3, restartAfter: 10ms, crashes: 1, disk: torn }
  - { at: 20ms, stall: validator-4, for: 250ms }
  - { at: 100ms, crash: validator-4, restartAfter: 1ms, crashes: 1, disk: kept }
  - { at: 100ms, crash: validator-5, restartAfter: 60ms, crashes: 2, disk: torn }
  - { at: 100ms, crash: business-1, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 1535ms, stall: validator-1, for: 250ms }
  - { at: 1615ms, crash: validator-1, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 1615ms, crash: validator-3, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 248ms, isolate: leader, direction: both, for: 122ms }
  - { at: 284ms, link: { from: validator-5, to: business-1 }, loss: 0.43, oneWay: true, for: 80ms }
  - { at: 303ms, link: { from: validator-3, to: validator-2 }, bandwidth: 90Kbps, for: 29ms }
  - { at: 421ms, diskError: validator-4, requests: writes, for: 134ms }
  - { at: 691ms, link: { from: validator-2, to: validator-4 }, bandwidth: 160Kbps, for: 3ms }
  - { at: 912ms, diskError: validator-3, requests: reads, for: 5ms }
  - { at: 1057ms, isolate: validator-container-3, direction: outbound, for: 165ms }
  - { at: 1266ms, isolate: leader, direction: inbound, for: 174ms }
  - { at: 1363ms, slow: business-container-1, cpu: 0.56, for: 8ms }
  - { at: 1554ms, link: { from: validator-5, to: validator-4 }, latency: 4.7ms, bandwidth: 300Kbps, oneWay: true, for: 143ms }
  - { at: 1638ms, link: { from: validator-3, to: validator-1 }, bandwidth: 520Kbps, for: 50ms }
