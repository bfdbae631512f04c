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
  name: costs
  date: "2026-12-29"
  machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
  version: "0.3.0"
  kernel: { sha256PerByte: 0.673ns, copyPerByte: 0.0323ns, lookup: 10.5ns, verifyEd25519: 64.4us }
  messageConstant: { value: 18.4us, uncertainty: 0.57, source: "measured: fitted to live reference networks" }
  messagePerByte: { value: 0.2ns, uncertainty: 0.55, source: "measured: fitted to live reference networks" }
  compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
  decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
  verifySignature:
    none: 0ns
    ed25519: { value: 94.1us, uncertainty: 0.2, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.48, as fitted for Ed25519 in live networks" }
    ecdsa-p256: { value: 116us, uncertainty: 0.2, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.48, as fitted for Ed25519 in live networks" }
    ml-dsa-44: { value: 211us, uncertainty: 0.24, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.48, as fitted for Ed25519 in live networks" }
    ml-dsa-65: { value: 338us, uncertainty: 0.26, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.48, as fitted for Ed25519 in live networks" }
    ml-dsa-87: { value: 560us, uncertainty: 0.21, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.48, as fitted for Ed25519 in live networks" }
  hashConstant: { value: 512ns, uncertainty: 0.48, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
  hashPerByte: { value: 0.658ns, uncertainty: 0.07, source: "measured: SHA-256 of 256 KiB" }
  batchPerTransaction: { value: 275ns, uncertainty: 0.8, source: "measured: fitted to live reference networks" }
  requestPerTransaction: 0ns
  serialPerTransaction: 0ns
  serialPerCopy: 0ns
  applyPerTransaction: { value: 244ns, uncertainty: 0.45, source: "measured: fitted to live reference networks" }
  contextSwitch: { value: 1.89us, uncertainty: 0.64, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
  diskSyncLatency: { value: 338us, uncertainty: 0.23, source: "measured: 4096 B appended and synced, median of 20" }
  diskBandwidth: { value: 266MB/s, uncertainty: 0.81, source: "measured: 32 MiB appended and synced" }
  diskReadBandwidth: { value: 2.46GB/s, uncertainty: 0.41, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
  diskReadIops: { value: 56.7K/s, uncertainty: 0.47, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
  diskQueueDepth: 32
  diskReadLatency: { value: 44.6us, uncertainty: 0.38, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
  storeReadCpu: { value: 7.42us, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
  storeMissCpu: { value: 21.7us, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
  storeReadsPerTransaction: 2
  storeReadAhead: 4
  storeMergePerByte: { value: 16.8ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  storeCompressionRatio: 1
  quantum: 1ms
  wakeUp: { value: 14.2us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  coldWakeUp: { value: 228us, uncertainty: 0.69, source: "measured: fitted to live reference networks" }
  wakeUpLatency: { value: 2.57us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  submission: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  batchConstant: { value: 30.5us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  entryConstant: { value: 870ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  handOver: { value: 25.4us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  coldHandOver: { value: 458us, uncertainty: 0.58, source: "measured: fitted to live reference networks" }
  lookUpPerAccount: { value: 717ns, uncertainty: 0.93, source: "measured: fitted to live reference networks" }
  syncCpu: { value: 83.6us, uncertainty: 0.29, source: "measured: fitted to live reference networks" }
  coldSync: { value: 161us, uncertainty: 0.46, source: "measured: fitted to live reference networks" }
  writePerByte: { value: 0.56ns, uncertainty: 0.33, source: "measured: fitted to live reference networks" }
  diskSyncSpread: 0.119
  checkpointConstant: { value: 378us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  checkpointPerByte: { value: 6.74ns, uncertainty: 0.16, source: "measured: fitted to live reference networks" }
  checkpointCopyPerByte: { value: 0.646ns, uncertainty: 0.61, source: "measured: fitted to live reference networks" }
  flushPerByte: { value: 14.3ns, uncertainty: 0.46, source: "measured: fitted to live reference networks" }
  storeWritePerAccount: { value: 2.58us, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
  idlePerProcess: { value: 22.1ms, uncertainty: 0.2, source: "measured: fitted to live reference networks" }
  idlePerNode: { value: 2.38ms, uncertainty: 0.51, source: "measured: fitted to live reference networks" }
  allocationPerMessage: { value: 990B, uncertainty: 0.33, source: "measured: fitted to live reference networks" }
  allocationPerByte: 1.32
  allocationPerTransaction: { value: 43B, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  collection: { value: 1.79ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
  startCpu: { value: 1.31s, uncertainty: 0.7, source: "measured: fitted to live reference networks" }
  warmUpCpu: { value: 1s, uncertainty: 0.18, source: "measured: fitted to live reference networks" }
  compileCpu: { value: 52.8ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  uncompiledPerMessage: { value: 71.6us, uncertainty: 0.41, source: "measured: fitted to live reference networks" }
  driverIdle: { value: 27.3ms, uncertainty: 0.2, source: "measured: fitted to live reference networks" }
  driverPerSubmission: { value: 52.9us, uncertainty: 0.2, source: "measured: fitted to live reference networks" }
  driverPerBatch: { value: 65.8us, uncertainty: 0.32, source: "measured: fitted to live reference networks" }
  driverPerTransaction: { value: 180ns, uncertainty: 0.57, source: "measured: fitted to live reference networks" }
  emulationPerMessage: { value: 20.7us, uncertainty: 0.87, source: "measured: fitted to live reference networks" }
  hostPerRead: { value: 13.4us, uncertainty: 0.18, source: "measured: fitted to live reference networks" }
  hostPerWrittenByte: { value: 0.559ns, uncertainty: 0.85, source: "measured: fitted to live reference networks" }
  memoryPerProcess: { value: 54.6MB, uncertainty: 0.06, source: "measured: fitted to the peak memory of 60 containers of live runs" }
  memoryPerNode: { value: 3.76MB, uncertainty: 0.3, source: "measured: fitted to the peak memory of 60 containers of live runs" }
  memoryPerConnection: { value: 29.7KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 60 containers of live runs" }
  memoryPerLogEntry: { value: 670B, uncertainty: 0.36, source: "measured: fitted to the peak memory of 60 containers of live runs" }
  memoryPerQueuedTransaction: { value: 597B, uncertainty: 0.3, source: "measured: fitted to the peak memory of 60 containers of live runs" }
  memoryBodyGarbage: { value: 13.1MB, uncertainty: 0.37, source: "measured: fitted to the peak memory of 60 containers of live runs" }
  memoryLedgerGarbage: { value: 4.6MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 60 containers of live runs" }
  memoryPerBodyRate: { value: 1.16MB, uncertainty: 0.16, source: "measured: fitted to the peak memory of 60 containers of live runs" }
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
