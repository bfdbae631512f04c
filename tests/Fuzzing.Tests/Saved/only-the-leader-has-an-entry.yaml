# One validator lacks the entry that the archive needs, one is down, and the leader can give it only in the stream.
schema: aurigraph.sim/1
name: only-the-leader-has-an-entry
seed: 921913
warmup: 0s
duration: 2000ms
drain: 70000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 256MB, storage: { writeBuffer: 32MB }, node: { threads: 2 }, host: host-0, cpuLimit: quota }
    - { role: business, count: 1, nodes: 1, cores: 4, memory: 512MB, storage: { writeBuffers: 3 }, host: host-1 }
    - { role: slim, count: 1, nodes: 1, cores: 0.5, memory: 256MB, disk: { size: 266MB }, host: host-2 }
  process: node
  quotaPeriod: 10ms
  hosts:
    - { id: host-0, cores: 6, memory: 768MB, smtYield: 0.6, nic: 1Gbps }
    - { id: host-1, cores: 4, memory: 512MB, nic: 1Gbps, disk: { readLatency: 100us, size: 328MB } }
    - { id: host-2, cores: 2, memory: 256MB, smtYield: 0.6, disk: { readIops: 1M/s } }
network:
  nic: 25Gbps
  local: { latency: 1ms, bandwidth: 1Gbps }
  default: { bandwidth: 1Gbps }
  window: 256KB
  compression: { codec: snappy, above: 1B, ratio: 0.1 }
consensus:
  electionTimeout: { min: 50ms, max: 150ms }
  clockDrift: 0.2
  heartbeat: 12ms
  dissemination: leader
  retainedEntries: 1
batching: { maxTransactions: 1, maxDelay: 5ms, window: 1000B }
mempool: { maxBytes: 5032B, maxInFlight: 20, inFlightScope: node }
observers: { maxDelay: 1ms }
storage: { nonces: any, cache: 1MB, writeBuffer: 32MB, compression: none, writeAmplification: 30, retention: 200ms }
workload:
  accounts: { count: 3000 }
  stages:
    - { rate: 10/s, for: rest }
  transactionSize: 32B
  submitTo: business
  client: { latency: 1ms, protocol: grpc-batch, failover: true }
  mix:
    - { name: kind-1, share: 1, size: 600B, cpu: 200us, reads: 1, writes: 2, hot: { accounts: 3, share: 0.3 } }
node: { applyParallelism: 2 }
costs: { diskSyncLatency: 2ms }
simulation:
  detail: full
  segmentSize: 1KB
  irregular: 0.3
  founding: true
  constants:
    - relayedParts=4
    - smallBodyBytes=1
    - deferredBodyBytes=96
    - carriedBodyBytes=96
    - pulledBodies=16
    - pendingReferences=4
    - recentTransfers=8
    - outcomePiece=1
    - contracts=2
    - trailEntries=8
    - lookupGroupTransactions=3
    - checkpointEntries=7
    - logBufferBytes=101
    - rewriteBytes=4096
    - singleSyncs=1
    - unreferencedBodyMs=100
    - catchUpPatienceMs=100
    - gapPatienceMs=500
    - versionWaitMs=1000
    - stateBufferBytes=2000
  closing: true
runtime: { startup: 10ms }
safety: { liveness: on }
faults:
  - { at: 0s, crash: business-1 }
  - { at: 216ms, restart: business-1 }
  - { at: 774ms, crash: validator-2, restartAfter: 1166ms }
  - { at: 1440ms, crash: validator-3, restartAfter: 5500ms }
  - { at: 1107ms, partition: [[validator-3], [business-1]], for: 666ms }
  - { at: 102ms, diskError: slim-1, requests: syncs, for: 80ms }
  - { at: 103ms, crash: slim-1, restartAfter: 1ms, disk: torn }
  - { at: 212ms, stall: slim-1, for: 80ms }
  - { at: 291ms, crash: slim-1, restartAfter: 30ms, crashes: 2, disk: unsynced }
  - { at: 59ms, isolate: validator-2, direction: outbound, for: 26ms }
  - { at: 120ms, isolate: validator-2, direction: inbound, for: 9ms }
  - { at: 134ms, isolate: validator-1, direction: inbound, for: 58ms }
  - { at: 158ms, link: { from: validator-3, to: validator-2 }, loss: 0.74, bandwidth: 190Kbps, for: 34ms }
  - { at: 182ms, diskError: validator-3, requests: writes, for: 2ms }
  - { at: 270ms, isolate: validator-1, direction: inbound, for: 8ms }
  - { at: 292ms, diskError: business-1, requests: reads, for: 78ms }
  - { at: 302ms, duplicate: validator-2, delay: 22ms, for: 24ms }
  - { at: 356ms, duplicate: validator-3, for: 28ms }
  - { at: 359ms, diskError: validator-3, requests: syncs, for: 1ms }
  - { at: 367ms, isolate: validator-3, direction: inbound, for: 70ms }
  - { at: 374ms, isolate: validator-1, direction: inbound, for: 2ms }
  - { at: 439ms, diskError: business-1, requests: reads, for: 1ms }
  - { at: 448ms, isolate: validator-1, direction: outbound, for: 17ms }
  - { at: 509ms, isolate: validator-2, direction: both, for: 5ms }
  - { at: 528ms, duplicate: validator-3, share: 0.27, delay: 35ms, for: 51ms }
  - { at: 628ms, duplicate: validator-3, share: 0.36, delay: 11ms, for: 6ms }
  - { at: 635ms, link: { from: validator-3, to: validator-2 }, latency: 5ms, for: 3ms }
  - { at: 680ms, duplicate: validator-1, share: 0.73, for: 44ms }
  - { at: 690ms, duplicate: validator-1, delay: 8ms, for: 5ms }
  - { at: 753ms, link: { from: slim-1, to: validator-2 }, bandwidth: 44990Kbps, for: 9ms }
  - { at: 769ms, duplicate: leader, share: 0.02, delay: 1ms, for: 18ms }
  - { at: 840ms, link: { from: business-1, to: validator-2 }, latency: 800us, loss: 0.44, bandwidth: 30Kbps, oneWay: true, for: 21ms }
  - { at: 853ms, duplicate: leader, share: 0.96, delay: 87ms, for: 32ms }
  - { at: 892ms, duplicate: leader, share: 0.88, delay: 2ms, for: 1ms }
  - { at: 913ms, isolate: validator-1, direction: inbound, for: 19ms }
  - { at: 971ms, diskError: validator-1, requests: syncs, for: 92ms }
  - { at: 977ms, diskError: business-1, requests: syncs, for: 65ms }
  - { at: 999ms, isolate: leader, direction: outbound, for: 9ms }
  - { at: 1015ms, duplicate: leader, delay: 21ms, for: 1ms }
  - { at: 1.04s, duplicate: business-1, share: 0.91, delay: 1ms, for: 1ms }
  - { at: 1055ms, isolate: slim-container-1, direction: inbound, for: 2ms }
  - { at: 1146ms, diskError: validator-2, requests: syncs, for: 54ms }
  - { at: 1162ms, duplicate: validator-3, share: 0.83, delay: 63ms, for: 7ms }
  - { at: 1186ms, diskError: validator-container-2, requests: syncs, for: 2ms }
  - { at: 1331ms, duplicate: business-1, delay: 20ms, for: 1ms }
  - { at: 1348ms, duplicate: validator-2, delay: 6ms, for: 1ms }
  - { at: 1353ms, isolate: leader, direction: inbound, for: 25ms }
  - { at: 1516ms, duplicate: business-1, share: 0.55, delay: 12ms, for: 19ms }
  - { at: 1.56s, diskError: validator-3, requests: syncs, for: 4ms }
  - { at: 1605ms, duplicate: validator-2, delay: 1ms, for: 2ms }
  - { at: 1687ms, diskError: leader, requests: syncs, for: 2ms }
  - { at: 1831ms, diskError: validator-3, requests: reads, for: 84ms }
  - { at: 1932ms, diskError: validator-3, requests: writes, for: 39ms }
  - { at: 1972ms, duplicate: validator-3, share: 0.3, delay: 16ms, for: 4ms }
