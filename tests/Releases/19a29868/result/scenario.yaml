schema: aurigraph.sim/1
name: small
seed: 42
warmup: 0.2s
duration: 1s
drain: 1s
deployment:
  name: inline
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 1GB, cpuLimit: pinned }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1GB, cpuLimit: pinned }
  process: container
  quotaPeriod: 0.1s
  onMemoryLimit: kill
network:
  nic: 10Gbps
  default: { latency: { value: 250us, range: [100us, 250us], source: "guess: half of the round trips of 0.2 to 0.5 ms between idle servers in one hall" }, loss: 0, bandwidth: unlimited }
  local: { latency: { value: 30us, range: [20us, 50us], source: "guess: loopback through the kernel" }, bandwidth: { value: 25Gbps, range: [10Gbps, 40Gbps], source: "guess: one stream through the loopback of the kernel" } }
  links: []
  chunk: 256KB
  window: 4MB
  messageBatching: { maxDelay: 0ns, maxMessages: 100 }
  peerBuffer: 10MB
  compression: { codec: none, above: 1KiB, ratio: 0.6 }
consensus:
  protocol: hyperraft
  quorum: majority
  electionTimeout: 120ms
  heartbeat: 40ms
  heartbeatJitter: 0ns
  preVote: true
  checkQuorum: true
  leaseReads: false
  clockDrift: 0.01
  maxInflightAppends: 256
  maxAppendEntries: 1K
  maxAppendBytes: 1MB
  maxUncommittedBytes: 256MB
  appendDelay: 0ns
  dissemination: parallel
  promotionLag: 256
  retainedEntries: 20K
  snapshotRate: 50MB
  diskStallTimeout: 2s
batching:
  maxTransactions: 100K
  maxBytes: 32MB
  maxDelay: 10ms
  window: auto
  policy: age
  underWay: 1
mempool:
  maxTransactions: 2M
  maxBytes: 16MB
  maxInFlight: 0
  inFlightScope: node
node:
  threads: 512
  threadStack: auto
  applyParallelism: 1
runtime:
  base: auto
  pauses: none
storage:
  engine: rocksdb
  state: disk
  cache: 200MB
  writeBuffer: 64MB
  writeBuffers: 2
  compression: snappy
  bloomFilterBits: 10
  accountSize: 125B
  dataSize: auto
  writeAmplification: auto
  sync: batch
crypto:
  scheme: ed25519
  verify: ingress
costs:
  name: reference
  date: "2026-12-31"
  machine: "2 cores, AMD EPYC (the costs of the node are converted from an Intel Xeon)"
  version: "0.4.0"
  kernel: { sha256PerByte: 0.568ns, copyPerByte: 0.0233ns, lookup: 8.86ns, verifyEd25519: 55.1us }
  messageConstant: { value: 16.1us, uncertainty: 0.59, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  messagePerByte: { value: 0.236ns, uncertainty: 0.48, source: "measured: fitted to live reference networks; times 0.32 for the reference core" }
  compressPerByte: { value: 4ns, uncertainty: 0.5, source: "guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
  decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "guess: their lower bound, too, 500 MB/s" }
  verifySignature:
    none: 0ns
    ed25519: { value: 67.7us, uncertainty: 0.16, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.24, as fitted for Ed25519 in live networks" }
    ecdsa-p256: { value: 83.1us, uncertainty: 0.16, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.24, as fitted for Ed25519 in live networks" }
    ml-dsa-44: { value: 149us, uncertainty: 0.16, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.24, as fitted for Ed25519 in live networks" }
    ml-dsa-65: { value: 244us, uncertainty: 0.16, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.24, as fitted for Ed25519 in live networks" }
    ml-dsa-87: { value: 397us, uncertainty: 0.16, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.24, as fitted for Ed25519 in live networks" }
  hashConstant: { value: 327ns, uncertainty: 0.21, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
  hashPerByte: { value: 0.557ns, uncertainty: 0.03, source: "measured: SHA-256 of 256 KiB" }
  batchPerTransaction: { value: 327ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  requestPerTransaction: 0ns
  serialPerTransaction: 0ns
  serialPerCopy: 0ns
  applyPerTransaction: { value: 375ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  contextSwitch: { value: 1.46us, uncertainty: 0.6, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
  diskSyncLatency: { value: 222us, uncertainty: 0.24, source: "measured: 4096 B appended and synced, median of 20" }
  diskBandwidth: { value: 2.6GB/s, uncertainty: 0.24, source: "measured: 32 MiB written and synced" }
  diskReadBandwidth: { value: 3.19GB/s, uncertainty: 0.35, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
  diskReadIops: { value: 76.6K/s, uncertainty: 0.38, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
  diskQueueDepth: 32
  diskReadLatency: { value: 51.8us, uncertainty: 0.4, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
  storeReadCpu: { value: 8.92us, uncertainty: 0.4, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  storeMissCpu: { value: 12.8us, uncertainty: 0.61, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  storeReadsPerTransaction: 2
  storeReadAhead: 4
  storeMergePerByte: { value: 24.2ns, uncertainty: 0.91, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  storeCompressionRatio: 1
  quantum: 1ms
  wakeUp: { value: 20.8us, uncertainty: 0.9, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  coldWakeUp: { value: 314us, uncertainty: 0.48, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  wakeUpLatency: { value: 41.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  submission: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  batchConstant: { value: 13us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  entryConstant: { value: 20us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  handOver: { value: 27us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  coldHandOver: { value: 538us, uncertainty: 0.88, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  lookUpPerAccount: { value: 747ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  syncCpu: { value: 44.3us, uncertainty: 0.46, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  coldSync: { value: 196us, uncertainty: 0.37, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  writePerByte: { value: 0.621ns, uncertainty: 0.28, source: "measured: fitted to live reference networks; times 0.32 for the reference core" }
  diskSyncSpread: 0.17
  diskSyncOvertaking: 0
  checkpointConstant: { value: 562us, uncertainty: 0.85, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  checkpointPerByte: { value: 6.92ns, uncertainty: 0.18, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  checkpointCopyPerByte: { value: 0.729ns, uncertainty: 0.8, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  flushPerByte: { value: 13.3ns, uncertainty: 0.54, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  storeWritePerAccount: { value: 3.14us, uncertainty: 0.26, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  idlePerProcess: { value: 15ms, uncertainty: 0.28, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  idlePerNode: { value: 1.96ms, uncertainty: 0.66, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  allocationPerMessage: { value: 843B, uncertainty: 0.4, source: "measured: fitted to live reference networks" }
  allocationPerByte: 1.43
  allocationPerTransaction: { value: 23B, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  collection: { value: 3.11ms, uncertainty: 0.5, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  startCpu: { value: 2.84s, uncertainty: 0.7, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  warmUpCpu: { value: 212ms, uncertainty: 0.46, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  compileCpu: { value: 502ms, uncertainty: 0.41, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  uncompiledPerMessage: { value: 25.8us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  driverIdle: { value: 23.6ms, uncertainty: 0.23, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  driverPerSubmission: { value: 53.3us, uncertainty: 0.22, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  driverPerBatch: { value: 61us, uncertainty: 0.4, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  driverPerTransaction: { value: 502ns, uncertainty: 0.58, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  emulationPerMessage: { value: 5.4us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 0.75 for the reference core" }
  hostPerRead: 0ns
  hostPerWrittenByte: 0ns
  memoryPerProcess: { value: 58MB, uncertainty: 0.07, source: "measured: fitted to the peak memory of 68 containers of live runs" }
  memoryPerNode: { value: 1.66MB, uncertainty: 0.91, source: "measured: fitted to the peak memory of 68 containers of live runs" }
  memoryPerConnection: { value: 33.5KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
  memoryPerLogEntry: { value: 787B, uncertainty: 0.51, source: "measured: fitted to the peak memory of 68 containers of live runs" }
  memoryPerQueuedTransaction: { value: 24B, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
  memoryBodyGarbage: { value: 17.4MB, uncertainty: 0.48, source: "measured: fitted to the peak memory of 68 containers of live runs" }
  memoryLedgerGarbage: { value: 6.4MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
  memoryPerBodyRate: { value: 712KB, uncertainty: 0.63, source: "measured: fitted to the peak memory of 68 containers of live runs" }
machine:
  coreSpeed: 1
  cryptoSpeed: 1
  uncertainty: 0.1
workload:
  transactionSize: 250B
  arrival: poisson
  retry: none
  client: { latency: 0ns }
  submitTo: business
  imbalance: none
  accounts: { count: 1M, skew: none, existing: 1 }
  operations: none
  stages:
    - { rate: 500/s, for: rest }
faults: []
thresholds: []
safety:
  checks: on
  liveness: off
  undecided: fail
