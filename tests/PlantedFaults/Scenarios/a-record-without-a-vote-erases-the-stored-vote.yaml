schema: aurigraph.sim/1
name: seed-2
seed: 2
warmup: 0s
duration: 1600ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 9, nodes: 1, cores: 4, memory: 256MB, storage: { writeBuffer: 32MB } }
    - { role: business, count: 3, nodes: 1, cores: 2, memory: 1024MB }
  onMemoryLimit: reject
network: { nic: 10Gbps, local: { latency: 1ms } }
consensus:
  electionTimeout: 120ms
  heartbeatJitter: 5ms
  heartbeat: 30ms
  dissemination: leader
  promotionLag: 1
  retainedEntries: 4
batching: { maxTransactions: 100, maxDelay: 5ms }
storage: { state: memory, nonces: any, cache: 1MB, writeBuffer: 256KB }
workload:
  accounts: { count: 10 }
  stages:
    - { rate: 50/s, for: rest }
  transactionSize: 32B
  submitTo: business
  client: { failover: false }
  retry: { after: 200ms, max: 1 }
  mix:
    - { name: kind-1, share: 1, size: 600B, cpu: 100us, reads: 1, records: { reads: 1, changes: 0, creates: 0, size: 20B }, writes: 1 }
  records: { existing: 150 }
simulation:
  detail: full
  segmentSize: 200KB
  founding: false
  constants:
    - snapshotPartBytes=1021
    - streamPartBytes=640
    - relayedParts=16
    - archivePartBytes=1
    - deferredBodyBytes=640
    - pulledAheadBytes=1
    - pulledBodies=16
    - pendingReferences=4
    - recentTransfers=8
    - keptOutcomes=200
    - outcomePiece=1
    - lookupGroupTransactions=3
    - accountBlockWords=64
    - rowCommitBytes=37
    - logBlockBytes=8
    - logBufferBytes=101
    - rewriteBytes=8192
    - spareSegments=1
    - cachedSegments=2
    - singleSyncs=1
    - expiredSegments=2
    - unreferencedBodyMs=100
    - gapPatienceMs=500
    - versionWaitMs=1000
    - streamWindowBytes=13200
  closing: true
node: { applyParallelism: 8 }
faults: []
safety: { liveness: on }
