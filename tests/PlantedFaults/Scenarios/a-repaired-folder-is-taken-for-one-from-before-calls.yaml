schema: aurigraph.sim/1
name: seed-8
seed: 8
warmup: 0s
duration: 2000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 512MB, node: { threads: 64 } }
    - { role: business, count: 2, nodes: 1, cores: 49, memory: 1024MB }
    - { role: slim, count: 3, nodes: 1, cores: 2, memory: 256MB, node: { threads: 2 } }
  process: node
network: { nic: 100Gbps, default: { bandwidth: 10Gbps, latency: { distribution: uniform, min: 10us, max: 1200us } } }
consensus:
  protocol: sequencer
  heartbeat: 20ms
  dissemination: leader
  maxInflightAppends: 2
  maxUncommittedBytes: 5GB
batching: { maxTransactions: 5, maxDelay: 1ms, maxBytes: 5250B }
crypto: { scheme: ml-dsa-65 }
mempool: { maxBytes: 52500B }
observers: { dissemination: tree, fanOut: 3 }
storage: { state: memory, checkpointInterval: 1s, nonces: any, cache: 2GB, writeBuffer: 256KB, retention: 30d }
workload:
  accounts: { count: 10, skew: { zipf: 0.5 } }
  stages:
    - { rate: 50/s, for: rest }
  transactionSize: 250B
  submitTo: leader
  client: { failover: false }
  retry: { after: 200ms, max: 1, timeout: 1s }
  mix:
    - { name: kind-1, share: 0.5, size: 88B, cpu: 200us, reads: 3, writes: 2 }
    - { name: kind-2, share: 0.5 }
runtime: { startup: 200ms, start: warm }
costs: { diskBandwidth: 8GB/s, diskReadIops: 1M/s, diskQueueDepth: 80 }
simulation:
  detail: full
  segmentSize: 1KB
  irregular: 0.6
  founding: false
  constants:
    - snapshotPartBytes=4099
    - relayedParts=16
    - archivePartBytes=5000
    - smallBodyBytes=500
    - pulledBodies=16
    - pendingReferences=4
    - recentTransfers=2
    - keptOutcomes=200
    - outcomePiece=3
    - contracts=2
    - trailEntries=32
    - lookupGroupTransactions=7
    - checkpointEntries=1
    - rowCommitBytes=1009
    - logBufferBytes=1009
    - scanBufferBytes=37
    - spareSegments=1
    - singleSyncs=1
    - unreferencedBodyMs=1000
    - gapPatienceMs=500
    - stateBufferBytes=2000
  closing: true
node: { applyParallelism: 8 }
safety: { liveness: on }
faults:
  - { at: 285ms, pause: slim-1, for: 1000ms }
  - { at: 7ms, isolate: leader, direction: inbound, for: 147ms }
  - { at: 75ms, stall: validator-2, for: 16ms }
  - { at: 583ms, duplicate: validator-2, share: 0.13, delay: 139ms, for: 42ms }
  - { at: 1321ms, isolate: leader, direction: inbound, for: 172ms }
  - { at: 1403ms, pause: validator-2, for: 23ms }
  - { at: 1728ms, stall: leader, for: 11ms }
  - { at: 1932ms, transfer: validator-2 }
