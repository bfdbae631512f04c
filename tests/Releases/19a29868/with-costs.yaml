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
  name: epyc-milan
  date: "2027-01-05"
  machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
  version: "0.6.0"
  kernel: { sha256PerByte: 0.626ns, copyPerByte: 0.0352ns, lookup: 9.72ns, verifyEd25519: 60.2us }
  machineSpeed: 0.84
  machineSpeedSpread: 1.08
  messageConstant: { value: 12.5us, uncertainty: 0.14, source: "measured: fitted to live reference networks" }
  messagePerByte: { value: 0.256ns, uncertainty: 0.23, source: "measured: fitted to live reference networks; known only together with writePerByte" }
  compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
  decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
  verifySignature:
    none: 0ns
    ed25519: { value: 64.5us, uncertainty: 0.19, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.08, as fitted for Ed25519 in live networks" }
    ecdsa-p256: { value: 78.9us, uncertainty: 0.19, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.08, as fitted for Ed25519 in live networks" }
    ml-dsa-44: { value: 144us, uncertainty: 0.19, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.08, as fitted for Ed25519 in live networks" }
    ml-dsa-65: { value: 233us, uncertainty: 0.19, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.08, as fitted for Ed25519 in live networks" }
    ml-dsa-87: { value: 384us, uncertainty: 0.19, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.08, as fitted for Ed25519 in live networks" }
  verifyGroupSpeedup: 6.64
  hashConstant: { value: 264ns, uncertainty: 0.21, source: "measured: BLAKE3 of 256 B minus its bytes, in one process" }
  hashPerByte: { value: 0.236ns, uncertainty: 0.79, source: "measured: fitted to live reference networks" }
  batchPerTransaction: { value: 53.8ns, uncertainty: 0.42, source: "measured: fitted to live reference networks; known only together with applyPerTransaction" }
  requestPerTransaction: 0ns
  serialPerTransaction: 0ns
  serialPerCopy: 0ns
  applyPerTransaction: { value: 108ns, uncertainty: 0.42, source: "measured: fitted to live reference networks" }
  contextSwitch: { value: 1.81us, uncertainty: 0.59, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
  diskSyncLatency: { value: 143us, uncertainty: 0.12, source: "measured: 4096 B appended and synced, median of 20" }
  diskBandwidth: { value: 721MB/s, uncertainty: 0.18, source: "measured: 4 threads replace large files, and sync each piece" }
  diskReadBandwidth: { value: 3.8GB/s, uncertainty: 0.29, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
  diskReadIops: { value: 106K/s, uncertainty: 0.29, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
  diskQueueDepth: 32
  diskReadLatency: { value: 25.2us, uncertainty: 0.35, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
  storeReadCpu: { value: 4.7us, uncertainty: 0.32, source: "measured: fitted to live reference networks" }
  storeMissCpu: { value: 20.2us, uncertainty: 0.26, source: "measured: fitted to live reference networks" }
  storeReadsPerTransaction: 2
  storeReadAhead: 4
  storeMergePerByte: { value: 17.7ns, uncertainty: 0.21, source: "measured: fitted to live reference networks" }
  storeMergePerRecordByte: { value: 3.9ns, uncertainty: 0.4, source: "converted: 2.54 ns on a newer EPYC, times the ratio of 1.54 between the speeds of the two machines" }
  storeCompressionRatio: 1
  quantum: 1ms
  wakeUp: { value: 6.26us, uncertainty: 0.14, source: "measured: fitted to live reference networks; known only together with messageConstant" }
  coldWakeUp: { value: 149us, uncertainty: 0.51, source: "measured: fitted to live reference networks" }
  wakeUpLatency: { value: 3.61us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  submission: { value: 1.05us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  batchConstant: { value: 13.8us, uncertainty: 0.14, source: "measured: fitted to live reference networks; known only together with messageConstant" }
  entryConstant: { value: 10.6us, uncertainty: 0.14, source: "measured: fitted to live reference networks; known only together with messageConstant" }
  handOver: { value: 9.6us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  coldHandOver: { value: 238us, uncertainty: 0.51, source: "measured: fitted to live reference networks; known only together with coldWakeUp" }
  lookUpPerAccount: { value: 902ns, uncertainty: 0.46, source: "measured: fitted to live reference networks" }
  syncCpu: { value: 47.7us, uncertainty: 0.28, source: "measured: fitted to live reference networks" }
  coldSync: { value: 84.1us, uncertainty: 0.57, source: "measured: fitted to live reference networks" }
  writePerByte: { value: 0.256ns, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
  diskSyncSpread: 0.0835
  diskSyncOvertaking: 0.048
  checkpointConstant: { value: 376us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  checkpointPerByte: { value: 4.29ns, uncertainty: 0.16, source: "measured: fitted to live reference networks" }
  checkpointCopyPerByte: { value: 0.382ns, uncertainty: 0.59, source: "measured: fitted to live reference networks" }
  flushPerByte: { value: 7.06ns, uncertainty: 0.21, source: "measured: fitted to live reference networks; known only together with storeMergePerByte" }
  storeWritePerAccount: { value: 2.11us, uncertainty: 0.21, source: "measured: fitted to live reference networks" }
  idlePerProcess: { value: 11ms, uncertainty: 0.18, source: "measured: fitted to live reference networks" }
  idlePerNode: { value: 2.2ms, uncertainty: 0.18, source: "measured: fitted to live reference networks; known only together with idlePerProcess" }
  allocationPerMessage: { value: 1190B, uncertainty: 0.42, source: "measured: fitted to live reference networks" }
  allocationPerByte: 1.43
  allocationPerTransaction: { value: 7B, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  collection: { value: 1.67ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
  startCpu: { value: 1.46s, uncertainty: 0.6, source: "measured: fitted to live reference networks" }
  warmUpCpu: { value: 146ms, uncertainty: 0.31, source: "measured: fitted to live reference networks" }
  compileCpu: { value: 106ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  uncompiledPerMessage: { value: 25.6us, uncertainty: 0.47, source: "measured: fitted to live reference networks" }
  driverIdle: { value: 20.9ms, uncertainty: 0.31, source: "measured: fitted to live reference networks" }
  driverPerSubmission: { value: 29.5us, uncertainty: 0.39, source: "measured: fitted to live reference networks" }
  driverPerBatch: { value: 39.9us, uncertainty: 0.47, source: "measured: fitted to live reference networks" }
  driverPerTransaction: { value: 140ns, uncertainty: 0.74, source: "measured: fitted to live reference networks" }
  emulationPerMessage: { value: 12.3us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  hostPerRead: { value: 9.32us, uncertainty: 0.17, source: "measured: fitted to live reference networks" }
  hostPerWrittenByte: { value: 0.644ns, uncertainty: 0.39, source: "measured: fitted to live reference networks" }
  memoryPerProcess: { value: 63.6MB, uncertainty: 0.07, source: "measured: fitted to the peak memory of 68 containers of live runs" }
  memoryPerNode: { value: 1.91MB, uncertainty: 0.89, source: "measured: fitted to the peak memory of 68 containers of live runs" }
  memoryPerConnection: { value: 42.9KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
  memoryPerLogEntry: { value: 1040B, uncertainty: 0.41, source: "measured: fitted to the peak memory of 68 containers of live runs" }
  memoryPerQueuedTransaction: { value: 0B, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
  memoryBodyGarbage: { value: 2.91MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
  memoryLedgerGarbage: { value: 1.64MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
  memoryPerBodyRate: { value: 102KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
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
