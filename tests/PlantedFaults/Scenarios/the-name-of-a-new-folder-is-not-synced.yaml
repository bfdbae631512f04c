schema: aurigraph.sim/1
name: seed-31
seed: 31
warmup: 0s
duration: 2000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 49, memory: 512MB, storage: { writeBuffers: 3 } }
    - { role: business, count: 1, nodes: 1, cores: 0.5, memory: 16000MB }
    - { role: slim, count: 2, nodes: 1, cores: 1, memory: 512MB }
network: { nic: 10Gbps, default: { bandwidth: 10Gbps } }
consensus:
  electionTimeout: 120ms
  heartbeatJitter: 5ms
  preVote: false
  clockDrift: 0
  heartbeat: 30ms
  maxAppendEntries: 5
  maxAppendBytes: 20KB
batching: { maxTransactions: 100000, maxDelay: 5ms, maxBytes: 5064B }
mempool: { maxTransactions: 200000000 }
storage:
  state: memory
  checkpointInterval: 1s
  nonces: ordered
  engine: leveldb
  cache: 32MB
  writeBuffer: 256KB
  bloomFilterBits: 20
  retention: 30d
workload:
  accounts: { count: 100, skew: { zipf: 2 } }
  stages:
    - { rate: 100/s, for: rest }
  transactionSize: 64B
  submitTo: business
  imbalance: { zipf: 4 }
  retry: { after: 200ms, max: 1 }
  operations: { model: key-value, clients: 3, think: 50ms, timeout: 2s }
  mix:
    - { name: kind-1, share: 1, size: 88B, cpu: 0us, reads: 1, writes: 2 }
costs: { diskSyncLatency: 2ms, diskQueueDepth: 32 }
simulation:
  detail: full
  segmentSize: 30KB
  irregular: 0.1
  founding: false
  constants:
    - snapshotPartBytes=1021
    - relayedParts=4
    - smallBodyBytes=128
    - contracts=1
    - trailEntries=8
    - checkpointEntries=1
    - checkpointIntervalMs=200
  closing: true
runtime: { startup: 3ms }
node: { applyParallelism: 8 }
safety: { liveness: on }
faults:
  - { at: 365ms, isolate: slim-1, for: 1400ms }
  - { at: 996ms, diskError: slim-1, requests: writes, for: 80ms }
  - { at: 1081ms, stall: slim-1, for: 80ms }
  - { at: 1160ms, crash: slim-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 1167ms, stall: slim-1, for: 30ms }
  - { at: 1196ms, crash: slim-1, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 224ms, stall: slim-1, for: 30ms }
  - { at: 253ms, crash: slim-1, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 359ms, stall: slim-1, for: 30ms }
  - { at: 388ms, crash: slim-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 1249ms, diskError: slim-1, requests: syncs, for: 80ms }
  - { at: 1429ms, stall: slim-1, for: 30ms }
  - { at: 1458ms, crash: slim-1, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 69ms, isolate: leader, direction: inbound, for: 11ms }
  - { at: 117ms, isolate: slim-1, direction: inbound, for: 2ms }
  - { at: 314ms, reset: { from: business-1, to: validator-3 } }
  - { at: 780ms, isolate: slim-1, direction: inbound, for: 14ms }
  - { at: 1186ms, memory: business-container-1, take: 11MB, for: 66ms }
  - { at: 1293ms, link: { from: slim-1, to: validator-2 }, latency: 100us, for: 1ms }
  - { at: 1513ms, slow: validator-1, disk: 0.66, for: 93ms }
  - { at: 1549ms, partition: [[validator-1, business-1, slim-1], [rest]], for: 11ms }
