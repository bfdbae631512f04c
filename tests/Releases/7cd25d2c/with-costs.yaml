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
  date: "2026-12-31"
  machine: "2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
  version: "0.4.0"
  kernel: { sha256PerByte: 3.26ns, copyPerByte: 0.0725ns, lookup: 23.7ns, verifyEd25519: 92.3us }
  messageConstant: { value: 21.5us, uncertainty: 0.59, source: "measured: fitted to live reference networks" }
  messagePerByte: { value: 0.738ns, uncertainty: 0.48, source: "measured: fitted to live reference networks" }
  compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
  decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
  verifySignature:
    none: 0ns
    ed25519: { value: 186us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 2.03, as fitted for Ed25519 in live networks" }
    ecdsa-p256: { value: 213us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 2.03, as fitted for Ed25519 in live networks" }
    ml-dsa-44: { value: 461us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 2.03, as fitted for Ed25519 in live networks" }
    ml-dsa-65: { value: 734us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 2.03, as fitted for Ed25519 in live networks" }
    ml-dsa-87: { value: 1.2ms, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 2.03, as fitted for Ed25519 in live networks" }
  hashConstant: { value: 992ns, uncertainty: 0.22, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
  hashPerByte: { value: 6.38ns, uncertainty: 0.31, source: "measured: fitted to live reference networks" }
  batchPerTransaction: { value: 436ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  requestPerTransaction: 0ns
  serialPerTransaction: 0ns
  serialPerCopy: 0ns
  applyPerTransaction: { value: 500ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  contextSwitch: { value: 1.38us, uncertainty: 0.62, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
  diskSyncLatency: { value: 180us, uncertainty: 0.18, source: "measured: 4096 B appended and synced, median of 20" }
  diskBandwidth: { value: 380MB/s, uncertainty: 0.2, source: "measured: 4 threads replace large files, and sync each piece" }
  diskReadBandwidth: { value: 1.89GB/s, uncertainty: 0.29, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
  diskReadIops: { value: 77.6K/s, uncertainty: 0.39, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
  diskQueueDepth: 32
  diskReadLatency: { value: 32.8us, uncertainty: 0.41, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
  storeReadCpu: { value: 11.9us, uncertainty: 0.4, source: "measured: fitted to live reference networks" }
  storeMissCpu: { value: 17us, uncertainty: 0.61, source: "measured: fitted to live reference networks" }
  storeReadsPerTransaction: 2
  storeReadAhead: 4
  storeMergePerByte: { value: 32.2ns, uncertainty: 0.91, source: "measured: fitted to live reference networks" }
  storeCompressionRatio: 1
  quantum: 1ms
  wakeUp: { value: 27.8us, uncertainty: 0.9, source: "measured: fitted to live reference networks" }
  coldWakeUp: { value: 418us, uncertainty: 0.48, source: "measured: fitted to live reference networks" }
  wakeUpLatency: { value: 41.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  submission: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  batchConstant: { value: 17.4us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  entryConstant: { value: 26.6us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  handOver: { value: 36us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  coldHandOver: { value: 717us, uncertainty: 0.88, source: "measured: fitted to live reference networks" }
  lookUpPerAccount: { value: 996ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  syncCpu: { value: 59.1us, uncertainty: 0.46, source: "measured: fitted to live reference networks" }
  coldSync: { value: 261us, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
  writePerByte: { value: 1.94ns, uncertainty: 0.28, source: "measured: fitted to live reference networks" }
  diskSyncSpread: 0.11
  diskSyncOvertaking: 0.0511
  checkpointConstant: { value: 750us, uncertainty: 0.85, source: "measured: fitted to live reference networks" }
  checkpointPerByte: { value: 9.23ns, uncertainty: 0.18, source: "measured: fitted to live reference networks" }
  checkpointCopyPerByte: { value: 0.972ns, uncertainty: 0.8, source: "measured: fitted to live reference networks" }
  flushPerByte: { value: 17.7ns, uncertainty: 0.54, source: "measured: fitted to live reference networks" }
  storeWritePerAccount: { value: 4.19us, uncertainty: 0.26, source: "measured: fitted to live reference networks" }
  idlePerProcess: { value: 20ms, uncertainty: 0.28, source: "measured: fitted to live reference networks" }
  idlePerNode: { value: 2.62ms, uncertainty: 0.66, source: "measured: fitted to live reference networks" }
  allocationPerMessage: { value: 843B, uncertainty: 0.4, source: "measured: fitted to live reference networks" }
  allocationPerByte: 1.43
  allocationPerTransaction: { value: 23B, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  collection: { value: 4.15ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
  startCpu: { value: 3.78s, uncertainty: 0.7, source: "measured: fitted to live reference networks" }
  warmUpCpu: { value: 282ms, uncertainty: 0.46, source: "measured: fitted to live reference networks" }
  compileCpu: { value: 669ms, uncertainty: 0.41, source: "measured: fitted to live reference networks" }
  uncompiledPerMessage: { value: 34.4us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  driverIdle: { value: 31.5ms, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
  driverPerSubmission: { value: 71.1us, uncertainty: 0.22, source: "measured: fitted to live reference networks" }
  driverPerBatch: { value: 81.3us, uncertainty: 0.4, source: "measured: fitted to live reference networks" }
  driverPerTransaction: { value: 669ns, uncertainty: 0.58, source: "measured: fitted to live reference networks" }
  emulationPerMessage: { value: 7.2us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  hostPerRead: { value: 16us, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
  hostPerWrittenByte: { value: 1.42ns, uncertainty: 0.44, source: "measured: fitted to live reference networks" }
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
