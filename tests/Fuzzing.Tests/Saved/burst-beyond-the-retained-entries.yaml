schema: aurigraph.sim/1
name: seed-9700654
seed: 9700654
warmup: 0s
duration: 1600ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 7, nodes: 1, cores: 2, memory: 512MB, storage: { writeBuffer: 32MB } }
    - { role: business, count: 2, nodes: 1, cores: 2, memory: 16000MB, disk: { size: 263MB } }
    - { role: slim, count: 2, nodes: 1, cores: 4, memory: 512MB }
  process: node
network: { nic: 25Gbps, local: { latency: 1us } }
consensus:
  electionTimeout: { min: 300ms, max: 900ms }
  clockDrift: 0
  quorum: supermajority
  heartbeat: 50ms
  retainedEntries: 1
batching: { maxTransactions: 5, maxDelay: 10ms, maxBytes: 15192B }
crypto: { scheme: ml-dsa-44 }
mempool: { maxBytes: 5064B }
storage: { nonces: any, cache: 64MB, writeBuffer: 32MB, writeBuffers: 4, bloomFilterBits: 20, retention: 30d }
workload:
  accounts: { count: 10, existing: 0 }
  stages:
    - { rate: 50/s, for: rest }
  transactionSize: 64B
  submitTo: validator
  client: { latency: 1ms }
  arrival: { burst: { factor: 2, on: 200ms, off: 400ms } }
  mix:
    - { name: kind-1, share: 1, size: 600B, cpu: 100us, reads: 3, writes: 2, hot: { accounts: 1, share: 0.7 } }
node: { applyParallelism: 3, threadStack: 16KB }
runtime: { start: cold, base: 150MB }
costs: { verifyGroupSpeedup: 2, diskBandwidth: 500MB/s }
simulation:
  detail: full
  segmentSize: 30KB
  irregular: 0.1
  founding: true
  constants:
    - snapshotPartBytes=1021
    - streamPartBytes=1
    - relayedParts=4
    - archivePartBytes=1
    - smallBodyBytes=1
    - carriedBodyBytes=192
    - pulledAheadBytes=192
    - pulledBodies=16
    - pendingReferences=4
    - recentTransfers=64
    - contracts=1
    - trailEntries=8
    - lookupGroupTransactions=1
    - checkpointEntries=1
    - accountBlockWords=64
    - rowCommitBytes=37
    - logBlockBytes=512
    - logBufferBytes=101
    - scanBufferBytes=101
    - rewriteBytes=8192
    - spareSegments=1
    - singleSyncs=1
    - checkpointIntervalMs=50
    - identityIntervalMs=500
    - unreferencedBodyMs=100
    - catchUpPatienceMs=1000
    - gapPatienceMs=500
    - versionWaitMs=1000
    - stateBufferBytes=2000
    - streamWindowBytes=3280
  closing: true
faults: []
safety: { liveness: on }
