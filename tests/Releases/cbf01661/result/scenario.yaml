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
  name: reference
  machine: "two cores of a virtual machine, shared with other work"
  kernel: { sha256PerByte: 0.565ns, copyPerByte: 0.0241ns, lookup: 8.15ns, verifyEd25519: 43us }
  messageConstant: { value: 5us, uncertainty: 0.6, source: "guess: a system call, the protocol stack and framing; 61K to 1.1M messages a second were seen, by library" }
  messagePerByte: { value: 0.2ns, uncertainty: 0.4, source: "guess: 0.3 to 0.55 ms a MB for both ends were measured with sockets and pipelines at 1 MB, copies and checks included" }
  compressPerByte: { value: 4ns, uncertainty: 0.5, source: "guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
  decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "guess: their lower bound, too, 500 MB/s" }
  verifySignature:
    none: 0ns
    ed25519: { value: 52us, uncertainty: 0.1, source: "measured: 19.1K checks a second (NSec)" }
    ecdsa-p256: { value: 63us, uncertainty: 0.1, source: "measured: 15.9K checks a second" }
    ml-dsa-44: { value: 98us, uncertainty: 0.15, source: "measured: 10.2K checks a second (BouncyCastle)" }
    ml-dsa-65: { value: 164us, uncertainty: 0.15, source: "measured: 6.1K checks a second (BouncyCastle)" }
    ml-dsa-87: { value: 287us, uncertainty: 0.35, source: "guess: the two above continued along the size of the matrix, 16, 30 and 56 (FIPS 204, table 1); 484 us were measured through Python" }
  hashConstant: { value: 400ns, uncertainty: 0.4, source: "guess: SHA-256 of 256 B at 0.47 GB/s takes 540 ns, of which 140 ns go to the bytes" }
  hashPerByte: { value: 0.5ns, uncertainty: 0.15, source: "measured: SHA-256 at 1.81 GB/s on 1 MB" }
  batchPerTransaction: { value: 50ns, uncertainty: 0.6, source: "guess: a copy of 250 B and an entry in an index" }
  applyPerTransaction: { value: 4us, uncertainty: 0.7, source: "measured: 2.3 to 4.7 us on LevelDB, 3.5 to 10.6 us on RocksDB, growing with the store" }
  contextSwitch: { value: 3us, uncertainty: 0.6, source: "guess: direct cost and cold caches" }
  diskSyncLatency: { value: 200us, uncertainty: 0.5, source: "guess: 260 us at the median and 600 us at the 99th percentile were measured for 4 KB on a virtual disk" }
  diskBandwidth: { value: 500MB/s, uncertainty: 0.4, source: "guess: a SATA SSD" }
  diskReadLatency: { value: 100us, uncertainty: 0.4, source: "guess: a random read of 4 KB from a SATA SSD takes 80 to 150 us" }
  storeMissCpu: { value: 10us, uncertainty: 0.5, source: "guess: a system call, a checksum, decompression, a place in the cache" }
  storeReadsPerTransaction: 2
  storeReadAhead: 16
  stateBytesPerTransaction: { value: 250B, uncertainty: 0.4, source: "guess: two accounts of some 100 B with their keys, and an entry in an index" }
  storeMergePerByte: { value: 5ns, uncertainty: 0.4, source: "guess: one thread of compaction moves some 100 to 200 MB/s" }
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
