schema: aurigraph.sim/1
name: seed-29
seed: 29
warmup: 0s
duration: 3000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 4, memory: 3072MB, storage: { writeBuffer: 32MB, writeBuffers: 3 }, disk: { size: 231MB } }
    - { role: business, count: 1, nodes: 1, cores: 49, memory: 256MB, storage: { cache: 8MB, writeBuffer: 1MB, writeBuffers: 1 } }
  onMemoryLimit: reject
network:
  nic: 100Gbps
  local: { bandwidth: unlimited }
  default: { bandwidth: 10Gbps, latency: { distribution: uniform, min: 10us, max: 15000us }, loss: 0 }
  peerBuffer: 64KB
  messageBatching: { maxDelay: 2ms, maxMessages: 1000 }
consensus:
  electionTimeout: 300ms
  preVote: false
  clockDrift: 0
  diskStallTimeout: 300ms
  heartbeat: 50ms
  maxUncommittedBytes: 5GB
  retainedEntries: 50
batching: { policy: waiting, underWay: 3, maxTransactions: 100, maxDelay: 150ms, window: 52500B }
mempool: { maxBytes: 52500B, maxTransactions: 200 }
storage:
  nonces: any
  cache: 2GB
  writeBuffer: 256KB
  writeBuffers: 1
  compression: none
  bloomFilterBits: 20
  writeAmplification: 1
  retention: 1s
workload:
  accounts: { count: 10, skew: { zipf: 2 } }
  stages:
    - { rate: 10/s, for: rest }
  transactionSize: 250B
  submitTo: business
  client: { latency: 1ms, protocol: http }
  operations: { model: register, clients: 3, think: 50ms }
  mix:
    - { name: kind-1, share: 0.5, size: 600B, cpu: 200us, reads: 3, writes: 0 }
    - { name: kind-2, share: 0.5 }
node: { threads: 4, applyParallelism: 8 }
runtime: { start: cold, pauses: { every: 1s, length: 75ms } }
machine: { coreSpeed: 4 }
costs: { diskSyncLatency: 5ms, diskBandwidth: 500MB/s, diskReadIops: 60K/s }
simulation: { detail: full, segmentSize: 2KB, irregular: 0.3 }
safety: { liveness: on }
faults:
  - { at: 1515ms, isolate: leader, for: 600ms }
  - { at: 943ms, stall: validator-1, for: 80ms }
  - { at: 1023ms, crash: validator-1, restartAfter: 10ms, crashes: 2, disk: kept }
  - { at: 943ms, stall: validator-3, for: 80ms }
  - { at: 1023ms, crash: validator-3, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 1023ms, crash: validator-4, restartAfter: 1ms, crashes: 2, disk: kept }
  - { at: 1023ms, crash: validator-5, restartAfter: 60ms, crashes: 2, disk: kept }
  - { at: 1023ms, crash: business-1, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 688ms, stall: validator-4, for: 80ms }
  - { at: 767ms, crash: validator-4, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 777ms, stall: validator-4, for: 80ms }
  - { at: 856ms, crash: validator-4, restartAfter: 5ms, crashes: 2, disk: torn }
  - { at: 882ms, stall: validator-4, for: 80ms }
  - { at: 961ms, crash: validator-4, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 635ms, partition: [[validator-4], [rest]], oneWay: true, for: 43ms }
  - { at: 782ms, slow: validator-4, disk: 0.24, for: 767ms }
  - { at: 1046ms, isolate: leader, direction: outbound, for: 56ms }
  - { at: 1126ms, partition: [[business-1], [rest]], for: 85ms }
  - { at: 1788ms, slow: validator-5, cpu: 0.96, disk: 0.19, for: 142ms }
  - { at: 1.8s, partition: [[validator-4], [rest]], for: 78ms }
  - { at: 1939ms, isolate: leader, direction: inbound, for: 481ms }
  - { at: 2036ms, isolate: validator-2, direction: inbound, for: 804ms }
  - { at: 2181ms, partition: [[validator-1, validator-2, validator-5], [rest]], oneWay: true, for: 31ms }
  - { at: 2288ms, partition: [[validator-5], [rest]], for: 57ms }
  - { at: 2345ms, partition: [[validator-1], [rest]], for: 27ms }
  - { at: 2786ms, partition: [[validator-1], [rest]], for: 7ms }
