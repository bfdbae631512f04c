# The leader keeps recent bodies for a node that lags, and then sends a large batch to three followers. It has little memory.
schema: aurigraph.sim/1
name: recent-bodies-beside-large-appends
seed: 941899
warmup: 0s
duration: 2000ms
drain: 480000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 4, memory: 256MB, storage: { writeBuffer: 32MB } }
    - { role: business, count: 1, nodes: 1, cores: 49, memory: 1280MB, storage: { cache: 64MB, writeBuffer: 1MB }, disk: { size: 135MB } }
network:
  nic: 100Gbps
  local: { latency: 1ms }
  default: { latency: { distribution: uniform, min: 10us, max: 3000us } }
  window: 37MB
  peerBuffer: 100MB
  messageBatching: { maxDelay: 2ms }
consensus:
  electionTimeout: 300ms
  heartbeatJitter: 5ms
  preVote: false
  leaseReads: true
  clockDrift: 0.2
  heartbeat: 100ms
  dissemination: leader
  maxInflightAppends: 8
  maxUncommittedBytes: 4020000B
  retainedEntries: 1
  snapshotRate: 20MB
batching: { maxTransactions: 100000, maxDelay: 30ms }
mempool: { maxBytes: 290MB, maxInFlight: 20, inFlightScope: leader }
storage: { nonces: ordered, engine: memory, cache: 1MB, writeBuffer: 32MB, writeBuffers: 1, bloomFilterBits: 20 }
workload:
  accounts: { count: 1000000 }
  stages:
    - { rampTo: 120/s, over: 500ms }
    - { rate: 60/s, for: rest }
  transactionSize: 1000000B
  submitTo: business
  client: { failover: true }
  retry: { after: 10ms, max: 1, timeout: 1s }
crypto: { verify: every-container }
runtime: { pauses: { every: 1s, length: 75ms }, base: 150MB }
node: { threadStack: 16KB }
costs: { diskReadBandwidth: 500MB/s, diskQueueDepth: 32 }
safety: { liveness: on }
simulation: { closing: true }
faults:
  - { at: 207ms, join: validator-5 }
  - { at: 895ms, leave: validator-2 }
  - { at: 1641ms, crash: validator-1, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 1641ms, crash: validator-3, restartAfter: 10ms, crashes: 1, disk: torn }
  - { at: 1641ms, crash: validator-4, restartAfter: 60ms, crashes: 1, disk: torn }
  - { at: 1400ms, crash: validator-1, restartAfter: 60ms, crashes: 2, disk: kept }
  - { at: 1400ms, crash: validator-2, restartAfter: 1ms, crashes: 1, disk: kept }
  - { at: 1400ms, crash: validator-3, restartAfter: 10ms, crashes: 2, disk: torn }
  - { at: 1400ms, crash: validator-4, restartAfter: 10ms, crashes: 1, disk: torn }
  - { at: 1400ms, crash: validator-5, restartAfter: 10ms, crashes: 2, disk: torn }
  - { at: 1320ms, stall: business-1, for: 80ms }
  - { at: 1400ms, crash: business-1, restartAfter: 1ms, crashes: 2, disk: kept }
  - { at: 1446ms, crash: validator-1, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 1366ms, stall: validator-2, for: 80ms }
  - { at: 1446ms, crash: validator-2, restartAfter: 10ms, crashes: 2, disk: torn }
  - { at: 1446ms, crash: validator-3, restartAfter: 60ms, crashes: 2, disk: torn }
  - { at: 1446ms, crash: business-1, restartAfter: 10ms, crashes: 1, disk: torn }
  - { at: 1014ms, crash: validator-1, restartAfter: 10ms, crashes: 2, disk: kept }
  - { at: 1014ms, crash: validator-5, restartAfter: 60ms, crashes: 2, disk: torn }
  - { at: 1014ms, crash: business-1, restartAfter: 10ms, crashes: 1, disk: torn }
  - { at: 800ms, isolate: leader, for: 1200ms }
  - { at: 595ms, isolate: leader, for: 300ms }
