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
  threadStack: 96KB
  applyParallelism: 1
runtime:
  base: 100MB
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
  date: "2026-12-18"
  machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
  kernel: { sha256PerByte: 0.554ns, copyPerByte: 0.0236ns, lookup: 8.12ns, verifyEd25519: 42.1us }
  messageConstant: { value: 3.47us, uncertainty: 0.43, source: "measured: half of a synchronous send and receive of 256 B with a length prefix over TCP on this machine, less its bytes; stands in for the codec and asynchronous sockets" }
  messagePerByte: { value: 0.0674ns, uncertainty: 0.33, source: "measured: half of a synchronous send and receive of 64 KiB with a length prefix over TCP on this machine; stands in for the codec and a NIC" }
  compressPerByte: { value: 4ns, uncertainty: 0.5, source: "guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
  decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "guess: their lower bound, too, 500 MB/s" }
  verifySignature:
    none: 0ns
    ed25519: { value: 42us, uncertainty: 0.05, source: "measured: checks over 250 B by 16 keys in turn, NSec" }
    ecdsa-p256: { value: 50.8us, uncertainty: 0.05, source: "measured: checks over 250 B by 16 keys in turn, the platform's library" }
    ml-dsa-44: { value: 85.7us, uncertainty: 0.06, source: "measured: checks over 250 B by 16 keys in turn, BouncyCastle" }
    ml-dsa-65: { value: 135us, uncertainty: 0.07, source: "measured: checks over 250 B by 16 keys in turn, BouncyCastle" }
    ml-dsa-87: { value: 220us, uncertainty: 0.06, source: "measured: checks over 250 B by 16 keys in turn, BouncyCastle" }
  hashConstant: { value: 485ns, uncertainty: 0.22, source: "measured: SHA-256 of 256 B less its bytes, in one process" }
  hashPerByte: { value: 0.554ns, uncertainty: 0.03, source: "measured: SHA-256 of 256 KiB" }
  batchPerTransaction: { value: 19.1ns, uncertainty: 0.33, source: "measured: a copy of 314 B into a batch of 2000, an entry in an index and the batch's own records; stands in for the node with real payloads" }
  requestPerTransaction: 0ns
  serialPerTransaction: 0ns
  serialPerCopy: 0ns
  applyPerTransaction: { value: 38.8ns, uncertainty: 0.33, source: "measured: transfers of 314 B between 1M accounts in memory, balances hashed, in batches of 2000; accounts are not read from the state store" }
  contextSwitch: { value: 1.4us, uncertainty: 0.54, source: "measured: two threads on one core passing a byte through pipes, less the pipes; caches stay warm, so a real switch costs more" }
  diskSyncLatency: { value: 182us, uncertainty: 0.08, source: "measured: 4096 B appended and synced, median of 20" }
  diskBandwidth: { value: 1.58GB/s, uncertainty: 0.2, source: "measured: 32 MiB written and synced" }
  diskReadBandwidth: { value: 5.24GB/s, uncertainty: 0.28, source: "measured: 32 MiB read in order that the system had forgotten; caches of a host that lends the disk may have answered" }
  diskReadIops: { value: 73.4K/s, uncertainty: 0.43, source: "measured: 4096 B read at scattered places by 32 threads at once; caches of a host that lends the disk may have answered, and few cores may have held it up" }
  diskQueueDepth: 32
  diskReadLatency: { value: 40us, uncertainty: 0.28, source: "measured: 4096 B read at scattered places of a file that the system had forgotten, median of 20; caches of the disk and of a host that lends it may have answered" }
  storeReadCpu: { value: 2.61us, uncertainty: 0.3, source: "measured: an account looked up in RocksDB with 63 others, its block in the cache" }
  storeMissCpu: { value: 26.6us, uncertainty: 0.32, source: "measured: processor time of four threads that look accounts up in RocksDB with a cache that holds next to none, less look-ups that the cache answers, for each block that was read from its file" }
  storeReadsPerTransaction: 2
  storeReadAhead: 4
  storeMergePerByte: { value: 7.54ns, uncertainty: 0.3, source: "measured: processor time of RocksDB merging a file of 12500 accounts into one of 100000, over the bytes that were written" }
  storeCompressionRatio: 1
  quantum: 1ms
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
