schema: aurigraph.sim/1
name: seed-49
seed: 49
warmup: 0s
duration: 5000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 4, memory: 1024MB, storage: { cache: 8MB, writeBuffers: 3 }, node: { threads: 64 }, disk: { size: 135MB } }
    - { role: business, count: 1, nodes: 3, cores: 2, memory: 1024MB, storage: { cache: 64MB, writeBuffers: 3 }, disk: { size: 404MB } }
    - { role: slim, count: 7, nodes: 1, cores: 0.5, memory: 256MB, follow: headers, storage: { cache: 64MB, writeBuffers: 3 }, node: { threads: 64 } }
  onMemoryLimit: reject
  process: node
network:
  nic: 1Gbps
  default: { bandwidth: 10Gbps }
  chunk: 1KB
  messageBatching: { maxDelay: 2ms, maxMessages: 2 }
  compression: { codec: snappy }
consensus:
  electionTimeout: { min: 120ms, max: 240ms }
  heartbeatJitter: 5ms
  preVote: false
  leaseReads: true
  clockDrift: 0
  quorum: supermajority
  diskStallTimeout: 120ms
  heartbeat: 20ms
  dissemination: leader
  promotionLag: 1
  retainedEntries: 1
batching: { maxTransactions: 5, maxDelay: 10ms }
crypto: { scheme: ecdsa-p256, verify: every-container }
mempool: { maxInFlight: 20, inFlightScope: node }
observers: { dissemination: tree, fanOut: 2, maxDelay: 1ms }
storage:
  state: memory
  checkpointInterval: 50ms
  nonces: ordered
  engine: leveldb
  cache: 64MB
  writeBuffer: 256KB
  compression: none
  bloomFilterBits: 0
  writeAmplification: 1
  accountSize: 160B
  retention: 1s
workload:
  accounts: { count: 100, skew: { zipf: 2 }, existing: 0.5 }
  stages:
    - { rate: 100/s, for: 2500ms }
    - { rate: 0/s, for: rest }
  transactionSize: 32B
  submitTo: business
  imbalance: { zipf: 4 }
  arrival: { burst: { factor: 5, on: 80ms, off: 1000ms } }
  operations: { model: key-value, clients: 3, think: 100ms, timeout: 400ms }
node: { applyParallelism: 16 }
runtime: { startup: 10ms }
costs:
  diskSyncLatency: 5ms
  diskBandwidth: 8GB/s
  diskReadBandwidth: 8GB/s
  diskReadIops: 1M/s
  diskReadLatency: 40us
simulation: { detail: full, segmentSize: 4640B, irregular: 0.6 }
safety: { liveness: on }
faults:
  - { at: 1582ms, isolate: leader, for: 120ms }
  - { at: 777ms, crash: validator-1, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 697ms, stall: validator-2, for: 250ms }
  - { at: 777ms, crash: validator-2, restartAfter: 60ms, crashes: 2, disk: torn }
  - { at: 777ms, crash: validator-3, restartAfter: 60ms, crashes: 1, disk: torn }
  - { at: 697ms, stall: validator-4, for: 250ms }
  - { at: 777ms, crash: validator-4, restartAfter: 60ms, crashes: 2, disk: torn }
  - { at: 777ms, crash: validator-5, restartAfter: 10ms, crashes: 2, disk: torn }
  - { at: 697ms, stall: business-1, for: 80ms }
  - { at: 777ms, crash: business-1, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 279ms, crash: validator-1, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 279ms, crash: validator-2, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 279ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 199ms, stall: validator-4, for: 250ms }
  - { at: 279ms, crash: validator-4, restartAfter: 1ms, crashes: 1, disk: kept }
  - { at: 199ms, stall: validator-5, for: 80ms }
  - { at: 279ms, crash: validator-5, restartAfter: 10ms, crashes: 2, disk: torn }
  - { at: 279ms, crash: business-1, restartAfter: 60ms, crashes: 1, disk: torn }
  - { at: 1326ms, crash: validator-5, restartAfter: 2866ms }
  - { at: 2992ms, crash: validator-1, restartAfter: 13200ms }
  - { at: 2159ms, partition: [[validator-1], [business-1, business-2, business-3]], for: 1666ms }
  - { at: 636ms, crash: business-1 }
  - { at: 4136ms, restart: business-1 }
  - { at: 1ms, crash: slim-1, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 131ms, stall: slim-1, for: 30ms }
  - { at: 160ms, crash: slim-1, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 291ms, diskError: slim-1, requests: writes, for: 80ms }
  - { at: 376ms, stall: slim-1, for: 30ms }
  - { at: 405ms, crash: slim-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 412ms, stall: slim-1, for: 30ms }
  - { at: 441ms, crash: slim-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 473ms, stall: slim-1, for: 80ms }
  - { at: 552ms, crash: slim-1, restartAfter: 30ms, crashes: 2, disk: unsynced }
  - { at: 2123ms, clock: validator-1, ahead: 31d, for: 50ms }
  - { at: 2123ms, clock: validator-2, ahead: 31d, for: 50ms }
  - { at: 2123ms, clock: validator-3, ahead: 31d, for: 50ms }
  - { at: 2123ms, clock: validator-4, ahead: 31d, for: 50ms }
  - { at: 2123ms, clock: validator-5, ahead: 31d, for: 50ms }
  - { at: 2123ms, clock: business-1, ahead: 31d, for: 50ms }
  - { at: 2123ms, clock: slim-1, ahead: 31d, for: 50ms }
  - { at: 2123ms, clock: slim-2, ahead: 31d, for: 50ms }
  - { at: 2128ms, stall: validator-1, for: 30ms }
  - { at: 2157ms, crash: validator-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 2128ms, stall: validator-2, for: 30ms }
  - { at: 2157ms, crash: validator-2, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 2128ms, stall: validator-3, for: 30ms }
  - { at: 2157ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 2128ms, stall: validator-4, for: 30ms }
  - { at: 2157ms, crash: validator-4, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 2128ms, stall: validator-5, for: 30ms }
  - { at: 2157ms, crash: validator-5, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 2128ms, stall: business-1, for: 30ms }
  - { at: 2157ms, crash: business-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 2128ms, stall: slim-1, for: 30ms }
  - { at: 2157ms, crash: slim-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 2128ms, stall: slim-2, for: 30ms }
  - { at: 2157ms, crash: slim-2, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 4400ms, clock: slim-1, ahead: 31d, for: 500ms }
  - { at: 400ms, stall: validator-1, for: 100ms }
  - { at: 499ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 530ms, stall: validator-2, for: 100ms }
  - { at: 629ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 660ms, stall: validator-3, for: 100ms }
  - { at: 759ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 790ms, stall: validator-4, for: 100ms }
  - { at: 889ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 920ms, stall: validator-5, for: 100ms }
  - { at: 1019ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 1050ms, stall: validator-1, for: 100ms }
  - { at: 1149ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 1180ms, stall: validator-2, for: 100ms }
  - { at: 1279ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1310ms, stall: validator-3, for: 100ms }
  - { at: 1409ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 1440ms, stall: validator-4, for: 100ms }
  - { at: 1539ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 1570ms, stall: validator-5, for: 100ms }
  - { at: 1669ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 1700ms, stall: validator-1, for: 100ms }
  - { at: 1799ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 1830ms, stall: validator-2, for: 100ms }
  - { at: 1929ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1960ms, stall: validator-3, for: 100ms }
  - { at: 2059ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 2090ms, stall: validator-4, for: 100ms }
  - { at: 2189ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 2220ms, stall: validator-5, for: 100ms }
  - { at: 2319ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 2350ms, stall: validator-1, for: 100ms }
  - { at: 2449ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 2480ms, stall: validator-2, for: 100ms }
  - { at: 2579ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 2610ms, stall: validator-3, for: 100ms }
  - { at: 2709ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 2740ms, stall: validator-4, for: 100ms }
  - { at: 2839ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 2870ms, stall: validator-5, for: 100ms }
  - { at: 2969ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 3000ms, stall: validator-1, for: 100ms }
  - { at: 3099ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 3130ms, stall: validator-2, for: 100ms }
  - { at: 3229ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 3260ms, stall: validator-3, for: 100ms }
  - { at: 3359ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 3390ms, stall: validator-4, for: 100ms }
  - { at: 3489ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 3520ms, stall: validator-5, for: 100ms }
  - { at: 3619ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 3650ms, stall: validator-1, for: 100ms }
  - { at: 3749ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 3780ms, stall: validator-2, for: 100ms }
  - { at: 3879ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 3910ms, stall: validator-3, for: 100ms }
  - { at: 4009ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 4040ms, stall: validator-4, for: 100ms }
  - { at: 4139ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 4170ms, stall: validator-5, for: 100ms }
  - { at: 4269ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 4300ms, stall: validator-1, for: 100ms }
  - { at: 4399ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 4430ms, stall: validator-2, for: 100ms }
  - { at: 4529ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 4560ms, stall: validator-3, for: 100ms }
  - { at: 4659ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 4690ms, stall: validator-4, for: 100ms }
  - { at: 4789ms, crash: validator-4, restartAfter: 1ms, disk: unsynced }
  - { at: 4820ms, stall: validator-5, for: 100ms }
  - { at: 4919ms, crash: validator-5, restartAfter: 1ms, disk: unsynced }
  - { at: 1301ms, crash: validator-4, restartAfter: 30ms }
  - { at: 1384ms, crash: slim-2, restartAfter: 1ms }
  - { at: 1467ms, crash: slim-4, restartAfter: 30ms }
  - { at: 1550ms, crash: slim-7, restartAfter: 30ms }
  - { at: 1633ms, crash: validator-2, restartAfter: 10ms }
  - { at: 1716ms, crash: slim-3, restartAfter: 30ms }
  - { at: 1799ms, crash: slim-6, restartAfter: 10ms }
  - { at: 1882ms, crash: slim-5, restartAfter: 10ms }
  - { at: 1965ms, crash: business-2, restartAfter: 10ms }
  - { at: 2048ms, crash: validator-5, restartAfter: 10ms }
  - { at: 2131ms, crash: business-1, restartAfter: 30ms }
  - { at: 2214ms, crash: slim-1, restartAfter: 1ms }
  - { at: 2297ms, crash: business-3, restartAfter: 30ms }
  - { at: 2380ms, crash: validator-3, restartAfter: 30ms }
  - { at: 2463ms, crash: validator-1, restartAfter: 1ms }
  - { at: 436ms, transfer: validator-3 }
  - { at: 655ms, transfer: validator-1 }
  - { at: 2.45s, partition: [[validator-2, validator-3, validator-5, business-1, slim-1, slim-3, slim-5, slim-7], [rest]], for: 353ms }
  - { at: 2824ms, partition: [[business-3, slim-1, slim-3, slim-4, slim-6, slim-7], [rest]], for: 157ms }
  - { at: 3.52s, link: { from: slim-2, to: validator-4 }, latency: 19.9ms, bandwidth: 40Kbps, for: 43ms }
  - { at: 4387ms, slow: validator-2, cpu: 0.34, for: 10ms }
  - { at: 4741ms, transfer: validator-2 }
  - { at: 4951ms, slow: validator-5, disk: 0.2, for: 5ms }
