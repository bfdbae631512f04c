schema: aurigraph.sim/1
name: seed-309430
seed: 309430
warmup: 0s
duration: 3000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 1, memory: 16000MB, storage: { cache: 64MB, writeBuffers: 3 }, disk: { size: 135MB }, host: host-0, cpuLimit: quota }
    - { role: business, count: 2, nodes: 1, cores: 2, memory: 256MB, storage: { cache: 8MB, writeBuffer: 1MB, writeBuffers: 3 }, host: host-1 }
    - { role: slim, count: 1, nodes: 2, cores: 128, memory: 256MB, follow: none, storage: { cache: 8MB, writeBuffer: 1MB, writeBuffers: 3 }, disk: { size: 270MB }, host: host-2, cpuLimit: quota }
  onMemoryLimit: reject
  quotaPeriod: 10ms
  hosts:
    - { id: host-0, cores: 6, memory: 80000MB, smtYield: 0.6, disk: { syncLatency: 2ms, readLatency: 100us, queueDepth: 80, size: 673MB } }
    - { id: host-1, cores: 4, memory: 512MB, smtYield: 0.6, nic: 100Gbps, disk: { syncLatency: 100us, size: 271MB } }
    - { id: host-2, cores: 128, memory: 256MB, nic: 1Gbps, disk: { bandwidth: 8GB/s, size: 270MB } }
network:
  nic: 1Gbps
  local: { latency: 1us }
  default: { bandwidth: 1Gbps }
  chunk: 16KB
  compression: { codec: snappy, ratio: 1 }
consensus:
  electionTimeout: { min: 300ms, max: 600ms }
  heartbeatJitter: 5ms
  preVote: false
  leaseReads: true
  diskStallTimeout: 300ms
  heartbeat: 100ms
  maxInflightAppends: 8
  maxAppendBytes: 20KB
  promotionLag: 1
  retainedEntries: 10
batching: { maxTransactions: 1, maxDelay: 5ms, maxBytes: 100MB, window: 1250MB }
mempool: { maxBytes: 70000B, maxInFlight: 5000000, inFlightScope: leader }
observers: { maxDelay: 500ms }
storage:
  state: memory
  checkpointInterval: 1s
  nonces: ordered
  cache: 2GB
  writeBuffer: 256KB
  compression: none
  dataSize: 1MB
workload:
  accounts: { count: 1000 }
  stages:
    - { rate: 400/s, for: rest }
  transactionSize: 2000B
  submitTo: business
  client: { protocol: grpc, failover: false }
  operations: { model: register, clients: 5, think: 50ms, timeout: 400ms }
node: { applyParallelism: 2 }
runtime: { startup: 200ms }
machine: { coreSpeed: 0.5 }
costs:
  diskSyncLatency: 5ms
  diskBandwidth: 8GB/s
  diskReadBandwidth: 8GB/s
  diskReadIops: 60K/s
  diskReadLatency: 40us
  diskQueueDepth: 80
simulation: { detail: sizes }
safety: { liveness: on }
faults:
  - { at: 61ms, reset: { from: validator-2, to: slim-1 } }
  - { at: 73ms, pause: validator-2, for: 117ms }
  - { at: 142ms, pause: validator-3, for: 75ms }
  - { at: 258ms, crash: validator-2, restartAfter: 90ms, disk: unsynced }
  - { at: 263ms, pause: validator-2, for: 211ms }
  - { at: 273ms, reset: { from: slim-1, to: validator-2 } }
  - { at: 286ms, duplicate: validator-3, share: 0.63, delay: 62ms, for: 67ms }
  - { at: 402ms, duplicate: validator-2, share: 0.32, delay: 15ms, for: 25ms }
  - { at: 406ms, reset: { from: validator-3, to: slim-2 } }
  - { at: 420ms, pause: validator-2, for: 17ms }
  - { at: 446ms, duplicate: validator-3, share: 0.53, delay: 19ms, for: 246ms }
  - { at: 629ms, duplicate: validator-2, share: 0.83, delay: 87ms, for: 40ms }
  - { at: 641ms, crash: validator-3, restartAfter: 5ms, disk: wiped, crashes: 2 }
  - { at: 691ms, diskError: validator-3, requests: reads, for: 31ms }
  - { at: 708ms, reset: { from: business-2, to: validator-2 } }
  - { at: 773ms, crash: business-1, restartAfter: 29ms, disk: unsynced }
  - { at: 923ms, partition: [[validator-2, validator-3, business-1, business-2], [rest]], oneWay: true, for: 61ms }
  - { at: 945ms, partition: [[business-1, slim-1, slim-2], [rest]], oneWay: true, for: 10ms }
  - { at: 958ms, pause: validator-2, for: 24ms }
  - { at: 973ms, stall: validator-3, for: 247ms }
  - { at: 980ms, duplicate: validator-2, share: 0.96, delay: 185ms, for: 9ms }
  - { at: 986ms, stall: validator-2, for: 176ms }
  - { at: 1.02s, reset: { from: business-2, to: validator-1 } }
  - { at: 1028ms, pause: validator-container-2, for: 15ms }
  - { at: 1.11s, pause: validator-2, for: 201ms }
  - { at: 1119ms, pause: validator-2, for: 66ms }
  - { at: 1178ms, diskError: validator-2, requests: writes, for: 14ms }
  - { at: 1195ms, pause: validator-3, for: 6ms }
  - { at: 1204ms, diskError: business-container-2, requests: reads, for: 204ms }
  - { at: 1312ms, diskError: validator-2, requests: writes, for: 114ms }
  - { at: 1403ms, reset: { from: business-2, to: validator-2 } }
  - { at: 1405ms, diskError: validator-3, requests: writes, for: 9ms }
  - { at: 1452ms, duplicate: validator-3, share: 0.48, delay: 32ms, for: 11ms }
  - { at: 1466ms, partition: [[validator-2, business-2], [rest]], for: 166ms }
  - { at: 1489ms, reset: { from: business-2, to: validator-4 } }
  - { at: 1734ms, partition: [[business-2, slim-2], [rest]], for: 3ms }
  - { at: 1741ms, diskError: validator-3, requests: reads, for: 26ms }
  - { at: 1.77s, reset: { from: slim-2, to: business-2 } }
  - { at: 1789ms, duplicate: business-container-1, share: 0.69, delay: 120ms, for: 192ms }
  - { at: 1804ms, duplicate: business-container-2, delay: 22ms, for: 119ms }
  - { at: 1865ms, partition: [[business-1, slim-1, slim-2], [rest]], for: 7ms }
  - { at: 1877ms, partition: [[business-1, business-2], [rest]], for: 8ms }
  - { at: 1934ms, diskError: validator-2, requests: reads, for: 43ms }
  - { at: 1986ms, crash: validator-2, restartAfter: 101ms, disk: damaged }
  - { at: 1995ms, reset: { from: slim-2, to: slim-1 } }
  - { at: 2015ms, pause: validator-3, for: 198ms }
  - { at: 2023ms, reset: { from: business-1, to: validator-2 } }
  - { at: 2087ms, diskError: slim-1, requests: reads, for: 172ms }
  - { at: 2.14s, duplicate: validator-3, share: 0.95, delay: 52ms, for: 217ms }
  - { at: 2147ms, pause: business-1, for: 3ms }
  - { at: 2166ms, reset: { from: slim-2, to: validator-3 } }
  - { at: 2199ms, partition: [[validator-1, validator-3, validator-4, validator-5, business-1, slim-2], [rest]], for: 3ms }
  - { at: 2.24s, pause: validator-3, for: 54ms }
  - { at: 2241ms, duplicate: validator-3, delay: 32ms, for: 171ms }
  - { at: 2248ms, pause: slim-container-1, for: 6ms }
  - { at: 2325ms, stall: validator-3, for: 227ms }
  - { at: 2332ms, reset: { from: validator-3, to: validator-4 } }
  - { at: 2452ms, duplicate: slim-1, for: 215ms }
  - { at: 2.49s, crash: slim-2, restartAfter: 21ms, disk: damaged }
  - { at: 2504ms, reset: { from: business-2, to: slim-2 } }
  - { at: 2614ms, stall: slim-container-1, for: 81ms }
  - { at: 2622ms, diskError: validator-3, requests: writes, for: 97ms }
  - { at: 2646ms, stall: business-1, for: 229ms }
  - { at: 2727ms, diskError: validator-3, requests: reads, for: 123ms }
  - { at: 2739ms, stall: business-1, for: 70ms }
  - { at: 2763ms, crash: validator-3, restartAfter: 174ms, disk: damaged, crashes: 3 }
  - { at: 2873ms, stall: business-2, for: 50ms }
  - { at: 2886ms, crash: business-1, restartAfter: 27ms, disk: wiped }
  - { at: 2982ms, pause: business-container-1, for: 1ms }
  - { at: 2.99s, reset: { from: business-2, to: validator-4 } }
  - { at: 2992ms, reset: { from: business-1, to: validator-3 } }
