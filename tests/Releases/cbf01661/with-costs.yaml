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
  default: { latency: 250us, loss: 0, bandwidth: unlimited }
  local: { latency: 30us, bandwidth: 25Gbps }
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
  keptEntries: 20K
  snapshotRate: 50MB
  diskPatience: 2s
batching:
  maxTransactions: 100K
  maxBytes: 32MB
  maxDelay: 10ms
  window: auto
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
  cache: 200MB
  writeBuffer: 64MB
  writeBuffers: 2
  compression: snappy
  bloomFilterBits: 10
  dataSize: 1GB
  writeAmplification: auto
  sync: batch
crypto:
  scheme: ed25519
  verify: ingress
costs:
  name: costs
  date: "2026-12-25"
  machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
  kernel: { sha256PerByte: 0.67ns, copyPerByte: 0.0316ns, lookup: 10.4ns, verifyEd25519: 64.4us }
  messageConstant: { value: 4.54us, uncertainty: 0.52, source: "measured: half of a synchronous send and receive of 256 B with a length prefix over TCP on this machine, less its bytes; stands in for the codec and asynchronous sockets" }
  messagePerByte: { value: 0.433ns, uncertainty: 0.52, source: "measured: half of a synchronous send and receive of 64 KiB with a length prefix over TCP on this machine; stands in for the codec and a NIC" }
  compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
  decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
  verifySignature:
    none: 0ns
    ed25519: { value: 60.2us, uncertainty: 0.19, source: "measured: checks over 250 B by 16 keys in turn, NSec" }
    ecdsa-p256: { value: 74.4us, uncertainty: 0.17, source: "measured: checks over 250 B by 16 keys in turn, the platform's library" }
    ml-dsa-44: { value: 140us, uncertainty: 0.2, source: "measured: checks over 250 B by 16 keys in turn, BouncyCastle" }
    ml-dsa-65: { value: 224us, uncertainty: 0.18, source: "measured: checks over 250 B by 16 keys in turn, BouncyCastle" }
    ml-dsa-87: { value: 368us, uncertainty: 0.2, source: "measured: checks over 250 B by 16 keys in turn, BouncyCastle" }
  hashConstant: { value: 665ns, uncertainty: 0.49, source: "measured: SHA-256 of 256 B less its bytes, in one process" }
  hashPerByte: { value: 0.628ns, uncertainty: 0.03, source: "measured: SHA-256 of 256 KiB" }
  batchPerTransaction: { value: 27.6ns, uncertainty: 0.44, source: "measured: a copy of 314 B into a batch of 2000, an entry in an index and the batch's own records; stands in for the node with real payloads" }
  applyPerTransaction: { value: 169ns, uncertainty: 0.32, source: "measured: transfers of 314 B between 1M accounts in memory, balances hashed, in batches of 2000; accounts are not read from the state store" }
  contextSwitch: { value: 1.86us, uncertainty: 0.57, source: "measured: two threads on one core passing a byte through pipes, less the pipes; caches stay warm, so a real switch costs more" }
  diskSyncLatency: { value: 256us, uncertainty: 0.15, source: "measured: 4096 B appended and synced, median of 20" }
  diskBandwidth: { value: 888MB/s, uncertainty: 0.18, source: "measured: 32 MiB written and synced; reads were not measured" }
  diskReadLatency: { value: 39.5us, uncertainty: 0.38, source: "measured: 4096 B read at scattered places of a file that the system had forgotten, median of 20; caches of the disk and of a host that lends it may have answered" }
  storeMissCpu: { value: 31.9us, uncertainty: 0.62, source: "measured: a page of balances read through RocksDB with a cache that holds next to none, from the system's memory, less a read that the cache answers" }
  storeReadsPerTransaction: 2
  storeReadAhead: 16
  stateBytesPerTransaction: { value: 250B, uncertainty: 0.4, source: "reference: guess: two accounts of some 100 B with their keys, and an entry in an index" }
  storeMergePerByte: { value: 18ns, uncertainty: 0.49, source: "measured: processor time of RocksDB merging a file of 1024 pages of balances into one of the same keys, over the bytes of both before compression" }
  storeCompressionRatio: 0.6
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
  accounts: { count: 1M, skew: none }
  operations: none
  stages:
    - { rate: 500/s, for: rest }
faults: []
thresholds: []
safety:
  checks: on
