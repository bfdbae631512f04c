schema: aurigraph.sim/1
name: seed-10502561
seed: 10502561
warmup: 0s
duration: 2000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 4, memory: 512MB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 16000MB, node: { threads: 64 } }
    - { role: slim, count: 7, nodes: 1, cores: 1, memory: 1024MB, follow: headers }
network:
  nic: 100Gbps
  default: { latency: { distribution: uniform, min: 10us, max: 15000us }, loss: 0 }
  chunk: 1KB
  window: 16KB
consensus: { electionTimeout: { min: 300ms, max: 900ms }, heartbeat: 100ms, retainedEntries: 1 }
batching: { policy: waiting, underWay: 3, maxTransactions: 100, maxDelay: 50ms }
observers: { dissemination: tree, fanOut: 3 }
storage: { nonces: any, cache: 32MB, writeBuffer: 32MB }
workload:
  accounts: { count: 3000, skew: { zipf: 2 } }
  stages:
    - { rate: 100/s, for: 1000ms }
    - { rate: 0/s, for: rest }
  transactionSize: 250B
  submitTo: business
  retry: { after: 200ms, max: 2 }
  operations: { model: register, clients: 2, think: 100ms }
  mix:
    - { name: kind-1, share: 0.25, size: 88B, cpu: 200us, reads: 0, writes: 0 }
    - { name: kind-2, share: 0.25 }
    - { name: kind-3, share: 0.25, size: 600B, cpu: 200us, reads: 1, writes: 2, hot: { accounts: 1, share: 0.7 } }
    - { name: kind-4, share: 0.25, size: 600B, cpu: 100us, reads: 1, writes: 2 }
simulation:
  detail: full
  segmentSize: 4500B
  irregular: 0.1
  founding: true
  constants:
    - snapshotPartBytes=1021
    - streamPartBytes=5000
    - relayedParts=4
    - smallBodyBytes=1
    - deferredBodyBytes=1
    - carriedBodyBytes=5000
    - pulledBodies=4
    - pendingReferences=16
    - recentTransfers=2
    - outcomePiece=7
    - contracts=1
    - trailEntries=32
    - lookupGroupTransactions=7
    - checkpointEntries=1
    - accountBlockWords=192
    - accountBlocksPerSync=2
    - rowCommitBytes=101
    - logBlockBytes=8
    - logBufferBytes=1009
    - scanBufferBytes=101
    - rewriteBytes=4096
    - spareSegments=1
    - singleSyncs=2
    - expiredSegments=1
    - identityIntervalMs=500
    - unreferencedBodyMs=100
    - catchUpPatienceMs=100
    - gapPatienceMs=500
    - versionWaitMs=1000
    - stateBufferBytes=2000
    - streamWindowBytes=7000
  closing: true
node: { applyParallelism: 2 }
costs: { applyPerTransaction: 2000us }
faults:
  - { at: 658ms, slow: follower, cpu: 0.01, for: 14s }
safety: { liveness: on }
