schema: aurigraph.sim/1
name: seed-402
seed: 402
warmup: 0s
duration: 2000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 2, memory: 1024MB, disk: { size: 135MB } }
    - { role: business, count: 2, nodes: 1, cores: 2, memory: 512MB, disk: { size: 135MB } }
    - { role: slim, count: 2, nodes: 1, cores: 1, memory: 16000MB, storage: { writeBuffers: 1 } }
network: { nic: 1Gbps, compression: { codec: snappy } }
consensus: { electionTimeout: 300ms, heartbeat: 100ms, maxInflightAppends: 1, maxUncommittedBytes: 201280B }
batching: { policy: waiting, underWay: 3, maxTransactions: 1, maxDelay: 20ms, maxBytes: 5032B }
mempool: { maxBytes: 50320B }
storage: { nonces: any, cache: 32MB, writeBuffer: 256KB, compression: none, accountSize: 160B, retention: 1s }
workload:
  accounts: { count: 10 }
  stages:
    - { rate: 100/s, for: rest }
  transactionSize: 32B
  submitTo: slim
  imbalance: { zipf: 1 }
  retry: { after: 200ms, max: 2 }
  operations: { model: register, clients: 3, think: 50ms }
node: { threads: 1 }
machine: { cryptoSpeed: 4 }
costs: { diskSyncLatency: 2ms, diskBandwidth: 8GB/s, diskReadIops: 60K/s, diskQueueDepth: 80 }
simulation:
  detail: full
  segmentSize: 2KB
  irregular: 0.1
  founding: false
  constants:
    - relayedParts=16
    - deferredBodyBytes=96
    - outcomePiece=1
    - lookupGroupTransactions=7
    - logBlockBytes=512
    - logBufferBytes=1009
    - scanBufferBytes=37
    - rewriteBytes=8192
    - identityIntervalMs=200
    - catchUpPatienceMs=1000
  closing: true
runtime: { startup: 3ms }
safety: { liveness: on }
faults:
  - { at: 1175ms, crash: slim-2, restartAfter: 1ms, disk: unsynced, repair: catalog }
  - { at: 1525ms, crash: slim-1, restartAfter: 1ms, disk: kept, repair: identity }
  - { at: 1731ms, crash: slim-1, restartAfter: 30ms, disk: unsynced, repair: segment }
  - { at: 942ms, crash: validator-1, restartAfter: 200ms, disk: unsynced, repair: identity }
  - { at: 759ms, crash: validator-1, restartAfter: 200ms, disk: unsynced, repair: trail }
  - { at: 1402ms, crash: slim-2, restartAfter: 200ms, disk: unsynced, repair: catalog }
  - { at: 799ms, clock: validator-3, ahead: 31d, for: 300ms }
  - { at: 829ms, stall: validator-3, for: 80ms }
  - { at: 908ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 1093ms, clock: slim-1, ahead: 31d, for: 907ms }
  - { at: 1093ms, clock: slim-2, ahead: 31d, for: 907ms }
  - { at: 1093ms, clock: validator-1, ahead: 31d, for: 907ms }
  - { at: 406ms, transfer: validator-1 }
  - { at: 415ms, isolate: slim-container-1, direction: inbound, for: 15ms }
  - { at: 495ms, diskError: slim-2, requests: reads, for: 5ms }
  - { at: 537ms, transfer: validator-2 }
  - { at: 682ms, diskError: business-container-2, requests: writes, for: 12ms }
  - { at: 760ms, memory: slim-2, take: 23MB, for: 125ms }
  - { at: 836ms, transfer: validator-2 }
  - { at: 1315ms, stall: slim-container-2, for: 118ms }
  - { at: 1329ms, memory: slim-container-1, take: 8MB, for: 5ms }
  - { at: 1365ms, partition: [[slim-1], [rest]], oneWay: true, for: 32ms }
  - { at: 1626ms, transfer: validator-4 }
