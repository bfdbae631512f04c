schema: aurigraph.sim/1
name: seed-93
seed: 93
warmup: 0s
duration: 3000ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 16000MB, storage: { cache: 8MB, writeBuffer: 32MB }, disk: { size: 167MB } }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 512MB, storage: { writeBuffer: 32MB, writeBuffers: 3 }, node: { threads: 2 } }
    - { role: slim, count: 2, nodes: 1, cores: 49, memory: 19840MB, storage: { cache: 64MB, writeBuffers: 3 }, node: { threads: 64 } }
  onMemoryLimit: reject
  process: node
network: { nic: 1Gbps, local: { latency: 1us }, default: { bandwidth: 10Gbps }, window: 1MB }
consensus:
  electionTimeout: 50ms
  preVote: false
  checkQuorum: false
  clockDrift: 0.2
  diskStallTimeout: 50ms
  heartbeat: 12ms
  maxAppendBytes: 20KB
  promotionLag: 1
  retainedEntries: 50
  snapshotRate: 20MB
batching: { maxTransactions: 1, maxDelay: 10ms, window: 3000B }
crypto: { scheme: none }
mempool: { maxTransactions: 200000000 }
observers: { maxDelay: 500ms }
storage:
  nonces: any
  engine: leveldb
  cache: 1MB
  writeBuffer: 4096MB
  writeBuffers: 1
  compression: none
  accountSize: 42B
  retention: 30d
workload:
  accounts: { count: 100, skew: { zipf: 0.5 } }
  stages:
    - { rate: 100/s, for: 1500ms }
    - { rate: 0/s, for: rest }
  transactionSize: 250B
  submitTo: business
  client: { latency: 20ms, protocol: http }
  arrival: constant
  retry: { after: 10ms, max: 1 }
  operations: { model: key-value, keys: 10, clients: 5, think: 10ms, timeout: 400ms }
  mix:
    - { name: kind-1, share: 0.5, size: 250B, cpu: 200us, reads: 3, writes: 3 }
    - { name: kind-2, share: 0.5 }
node: { threads: 4, applyParallelism: 3 }
machine: { coreSpeed: 0.5, cryptoSpeed: 0.25 }
costs: { diskBandwidth: 500MB/s, diskReadIops: 60K/s }
simulation:
  detail: full
  segmentSize: 8KB
  irregular: 0.6
  founding: false
  constants:
    - streamPartBytes=1
    - relayedParts=4
    - archivePartBytes=750
    - smallBodyBytes=1
    - pendingReferences=4
    - outcomePiece=3
    - trailEntries=8
    - lookupGroupTransactions=3
    - accountBlockWords=64
    - accountBlocksPerSync=2
    - logBlockBytes=8
    - logBufferBytes=101
    - scanBufferBytes=37
    - cachedSegments=2
    - singleSyncs=1
    - checkpointIntervalMs=50
    - identityIntervalMs=50
    - catchUpPatienceMs=100
    - gapPatienceMs=500
    - versionWaitMs=100
  closing: true
runtime: { startup: 10ms }
safety: { liveness: on }
faults:
  - { at: 1333ms, crash: validator-2, restartAfter: 6000ms }
  - { at: 2333ms, crash: validator-3, restartAfter: 10000ms }
  - { at: 1833ms, partition: [[validator-3], [business-1]], for: 1000ms }
  - { at: 464ms, isolate: business-1, for: 2100ms }
  - { from: 100ms, every: 150ms, until: 3000ms, isolate: validator-1, for: 75ms }
  - { at: 701ms, diskError: validator-1, requests: writes, for: 30ms }
  - { at: 732ms, stall: validator-1, for: 30ms }
  - { at: 761ms, crash: validator-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 771ms, diskError: validator-1, requests: writes, for: 30ms }
  - { at: 901ms, stall: validator-1, for: 30ms }
  - { at: 930ms, crash: validator-1, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1032ms, stall: validator-1, for: 80ms }
  - { at: 1111ms, crash: validator-1, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 1143ms, stall: validator-1, for: 80ms }
  - { at: 1222ms, crash: validator-1, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 1647ms, clock: slim-1, ahead: 400d, for: 1353ms }
  - { at: 1647ms, clock: slim-2, ahead: 400d, for: 1353ms }
  - { at: 1647ms, clock: validator-1, ahead: 400d, for: 1353ms }
  - { at: 152ms, slow: validator-3, disk: 0.29, for: 4ms }
  - { at: 396ms, slow: validator-3, disk: 0.46, for: 18ms }
  - { at: 840ms, link: { from: validator-1, to: validator-2 }, latency: 200us, for: 24ms }
  - { at: 866ms, link: { from: business-1, to: validator-3 }, bandwidth: 1900Kbps, oneWay: true, for: 10ms }
  - { at: 2337ms, diskError: business-container-1, requests: writes, for: 1ms }
