schema: aurigraph.sim/1
name: seed-138847
seed: 138847
application: trial-records
workload:
  records: { existing: 150 }
  accounts: { count: 10, skew: { zipf: 2 } }
  stages:
    - { rate: 20/s, for: rest }
  transactionSize: 2000B
  submitTo: business
  client: { protocol: grpc-batch }
  retry: { after: 200ms, max: 2 }
  operations: { model: key-value, clients: 3, think: 50ms }
simulation: { changedCalls: 0.2, detail: full, segmentSize: 2KB, damagedBodies: 0.2, founding: true, closing: true }
execution: { skippedCalls: [{ entry: 30, position: 0 }] }
warmup: 0s
duration: 3000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 128, memory: 19968MB, storage: { writeBuffers: 3 } }
    - { role: business, count: 3, nodes: 1, cores: 128, memory: 13056MB, storage: { cache: 64MB } }
    - { role: slim, count: 4, nodes: 1, cores: 49, memory: 512MB, storage: { writeBuffer: 1MB, writeBuffers: 3 }, node: { threads: 2 } }
network:
  nic: 10Gbps
  local: { bandwidth: unlimited }
  window: 1MB
  peerBuffer: 100MB
  compression: { codec: snappy }
consensus:
  electionTimeout: 300ms
  heartbeatJitter: 5ms
  checkQuorum: false
  clockDrift: 0
  diskStallTimeout: 300ms
  heartbeat: 100ms
  maxAppendEntries: 5
  retainedEntries: 1
batching: { maxTransactions: 1, maxDelay: 2ms, window: 8000B }
mempool: { maxBytes: 70000B }
observers: { dissemination: tree, fanOut: 3 }
storage:
  state: memory
  nonces: any
  cache: 64MB
  writeBuffer: 4096MB
  compression: none
  bloomFilterBits: 20
  accountSize: 42B
  retention: 200ms
node: { threads: 4 }
machine: { cryptoSpeed: 0.25 }
costs: { diskBandwidth: 8GB/s, diskReadBandwidth: 500MB/s, diskQueueDepth: 80 }
safety: { liveness: on }
faults:
  - { at: 1209ms, crash: validator-1, restartAfter: 1ms }
  - { at: 1209ms, crash: validator-2, restartAfter: 1ms }
  - { at: 1209ms, crash: validator-3, restartAfter: 1ms }
  - { at: 1209ms, crash: validator-4, restartAfter: 1ms }
  - { at: 1209ms, crash: validator-5, restartAfter: 1ms }
  - { at: 0s, crash: business-1 }
  - { at: 1217ms, restart: business-1 }
  - { at: 0s, crash: business-2 }
  - { at: 1217ms, restart: business-2 }
  - { at: 0s, crash: business-3 }
  - { at: 1217ms, restart: business-3 }
  - { at: 786ms, leave: validator-2 }
  - { at: 1528ms, crash: validator-2, restartAfter: 3000ms }
  - { at: 1528ms, crash: validator-3, restartAfter: 33000ms }
  - { at: 1528ms, crash: validator-4, restartAfter: 33000ms }
  - { at: 1ms, crash: slim-1, restartAfter: 1ms, crashes: 2, disk: restored }
  - { at: 6ms, stall: slim-1, for: 80ms }
  - { at: 85ms, crash: slim-1, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 1370ms, stall: slim-1, for: 80ms }
  - { at: 1449ms, crash: slim-1, restartAfter: 5ms, crashes: 2, disk: torn }
  - { at: 1500ms, crash: slim-1, restartAfter: 30ms, crashes: 2, disk: unsynced }
  - { at: 1720ms, stall: slim-1, for: 30ms }
  - { at: 1749ms, crash: slim-1, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 1785ms, stall: slim-1, for: 30ms }
  - { at: 1814ms, crash: slim-1, restartAfter: 30ms, crashes: 1, disk: unsynced }
  - { at: 546ms, link: { from: slim-3, to: business-2 }, loss: 0.24, for: 23ms }
