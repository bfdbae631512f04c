schema: aurigraph.sim/1
name: seed-11
seed: 11
warmup: 0s
duration: 2000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 2, memory: 13056MB }
    - { role: business, count: 1, nodes: 1, cores: 1, memory: 13056MB }
    - { role: slim, count: 3, nodes: 1, cores: 4, memory: 13056MB }
network: { nic: 100Gbps, local: { bandwidth: 1Gbps }, messageBatching: { maxDelay: 200us } }
consensus: { electionTimeout: 300ms, heartbeat: 50ms, retainedEntries: 10 }
batching: { maxTransactions: 5, maxDelay: 20ms, maxBytes: 15096B }
observers: { dissemination: tree, fanOut: 2 }
storage: { state: memory, checkpointInterval: 50ms, nonces: ordered, cache: 64MB, writeBuffer: 4096MB, retention: 30d }
workload:
  accounts: { count: 100, existing: 0 }
  stages:
    - { rate: 100/s, for: rest }
  transactionSize: 32B
  submitTo: business
  client: { protocol: grpc, failover: true }
  mix:
    - { name: kind-1, share: 0.5, size: 600B, cpu: 0us, reads: 3, records: { reads: 0, changes: 0, creates: 1, size: 3000B }, writes: 0 }
    - { name: kind-2, share: 0.5, size: 3000B, cpu: 0us, reads: 3, records: { reads: 0, changes: 1, creates: 0, size: 1B }, writes: 2, hot: { accounts: 3, share: 0.7 } }
  records: { existing: 40 }
crypto: { verify: every-container }
runtime: { pauses: { every: 1s, length: 75ms } }
costs: { diskReadIops: 1M/s }
simulation:
  detail: full
  segmentSize: 4640B
  irregular: 0.1
  founding: false
  constants:
    - relayedParts=4
    - archivePartBytes=1
    - smallBodyBytes=1
    - deferredBodyBytes=96
    - recentTransfers=8
    - keptOutcomes=5
    - contracts=2
    - spareSegments=1
    - cachedSegments=1
    - expiredSegments=1
    - catchUpPatienceMs=100
    - versionWaitMs=100
    - stateBufferBytes=2000
    - streamWindowBytes=13200
  closing: true
node: { applyParallelism: 16 }
safety: { liveness: on }
faults:
  - { at: 668ms, join: validator-5 }
  - { from: 100ms, every: 300ms, until: 2000ms, isolate: business-1, for: 150ms }
  - { at: 901ms, stall: validator-1, for: 80ms }
  - { at: 980ms, crash: validator-1, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 901ms, stall: validator-2, for: 80ms }
  - { at: 980ms, crash: validator-2, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 901ms, stall: validator-3, for: 80ms }
  - { at: 980ms, crash: validator-3, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 901ms, stall: validator-4, for: 80ms }
  - { at: 980ms, crash: validator-4, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 901ms, stall: validator-5, for: 80ms }
  - { at: 980ms, crash: validator-5, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 901ms, stall: business-1, for: 80ms }
  - { at: 980ms, crash: business-1, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 901ms, stall: slim-1, for: 80ms }
  - { at: 980ms, crash: slim-1, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 901ms, stall: slim-2, for: 80ms }
  - { at: 980ms, crash: slim-2, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 991ms, crash: validator-1, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 991ms, crash: validator-2, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 991ms, crash: validator-3, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 991ms, crash: validator-4, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 991ms, crash: validator-5, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 991ms, crash: business-1, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 991ms, crash: slim-1, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 991ms, crash: slim-2, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 1022ms, diskError: validator-1, requests: writes, for: 80ms }
  - { at: 1022ms, diskError: validator-2, requests: writes, for: 80ms }
  - { at: 1022ms, diskError: validator-3, requests: writes, for: 80ms }
  - { at: 1022ms, diskError: validator-4, requests: writes, for: 80ms }
  - { at: 1022ms, diskError: validator-5, requests: writes, for: 80ms }
  - { at: 1022ms, diskError: business-1, requests: writes, for: 80ms }
  - { at: 1022ms, diskError: slim-1, requests: writes, for: 80ms }
  - { at: 1022ms, diskError: slim-2, requests: writes, for: 80ms }
  - { at: 1202ms, diskError: validator-1, requests: syncs, for: 30ms }
  - { at: 1202ms, diskError: validator-2, requests: syncs, for: 30ms }
  - { at: 1202ms, diskError: validator-3, requests: syncs, for: 30ms }
  - { at: 1202ms, diskError: validator-4, requests: syncs, for: 30ms }
  - { at: 1202ms, diskError: validator-5, requests: syncs, for: 30ms }
  - { at: 1202ms, diskError: business-1, requests: syncs, for: 30ms }
  - { at: 1202ms, diskError: slim-1, requests: syncs, for: 30ms }
  - { at: 1202ms, diskError: slim-2, requests: syncs, for: 30ms }
  - { at: 1237ms, clock: validator-1, ahead: 2s, for: 300ms }
  - { at: 1237ms, clock: validator-2, ahead: 2s, for: 300ms }
  - { at: 1237ms, clock: validator-3, ahead: 2s, for: 300ms }
  - { at: 1237ms, clock: validator-4, ahead: 2s, for: 300ms }
  - { at: 1237ms, clock: validator-5, ahead: 2s, for: 300ms }
  - { at: 1237ms, clock: business-1, ahead: 2s, for: 300ms }
  - { at: 1237ms, clock: slim-1, ahead: 2s, for: 300ms }
  - { at: 1237ms, clock: slim-2, ahead: 2s, for: 300ms }
  - { at: 1242ms, stall: validator-1, for: 30ms }
  - { at: 1271ms, crash: validator-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 1242ms, stall: validator-2, for: 30ms }
  - { at: 1271ms, crash: validator-2, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 1242ms, stall: validator-3, for: 30ms }
  - { at: 1271ms, crash: validator-3, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 1242ms, stall: validator-4, for: 30ms }
  - { at: 1271ms, crash: validator-4, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 1242ms, stall: validator-5, for: 30ms }
  - { at: 1271ms, crash: validator-5, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 1242ms, stall: business-1, for: 30ms }
  - { at: 1271ms, crash: business-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 1242ms, stall: slim-1, for: 30ms }
  - { at: 1271ms, crash: slim-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 1242ms, stall: slim-2, for: 30ms }
  - { at: 1271ms, crash: slim-2, restartAfter: 1ms, crashes: 2, disk: unsynced }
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
  - { at: 915ms, clock: slim-1, ahead: 400d, for: 1085ms }
  - { at: 915ms, clock: slim-2, ahead: 400d, for: 1085ms }
  - { at: 915ms, clock: validator-1, ahead: 400d, for: 1085ms }
  - { at: 185ms, link: { from: business-1, to: slim-1 }, loss: 0.91, bandwidth: 140Kbps, oneWay: true, for: 100ms }
  - { at: 258ms, partition: [[business-1, slim-2, slim-3], [rest]], oneWay: true, for: 296ms }
  - { at: 1657ms, duplicate: business-1, delay: 217ms, for: 169ms }
  - { at: 1664ms, link: { from: slim-2, to: validator-2 }, loss: 0.44, bandwidth: 1420Kbps, oneWay: true, for: 10ms }
