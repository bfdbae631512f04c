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
  name: etcd-costs
  software: etcd
  failedCheck: projected finality is off by 65 %
  date: "2026-12-27"
  machine: "a running network, read with the mapping etcd"
  messageConstant: { value: 33us, range: [4.86us, 223us], source: "guess: the metrics do not determine it" }
  messagePerByte: { value: 2.83ns, range: [0.354ns, 22.6ns], source: "guess: the metrics do not determine it" }
  compressPerByte: 0ns
  decompressPerByte: 0ns
  verifySignature: 0ns
  hashConstant: 0ns
  hashPerByte: 0ns
  batchPerTransaction: 0ns
  requestPerTransaction: { value: 55.2us, range: [23us, 133us], source: "guess: the metrics do not determine it" }
  serialPerTransaction: 0ns
  serialPerCopy: 0ns
  applyPerTransaction: { value: 25.6us, range: [8.35us, 78.7us], source: "guess: the metrics do not determine it" }
  contextSwitch: 0ns
  diskSyncLatency: { value: 766us, range: [582us, 1.15ms], source: "measured: fitted to metrics" }
  diskBandwidth: { value: 500MB/s, range: [150MB/s, 3GB/s], source: "guess: from a busy SATA SSD to NVMe" }
  diskReadIops: unlimited
  diskQueueDepth: unlimited
  diskReadLatency: 0ns
  storeReadCpu: 0ns
  storeMissCpu: 0ns
  storeReadsPerTransaction: 2
  storeReadAhead: 1
  storeMergePerByte: 0ns
  storeCompressionRatio: 1
  quantum: 1ms
  wakeUp: { value: 84.1us, range: [20.7us, 342us], source: "guess: the metrics do not determine it" }
  coldWakeUp: { value: 735us, range: [249us, 2.17ms], source: "guess: the metrics do not determine it" }
  wakeUpLatency: { value: 4.08us, range: [0ns, 148us], source: "guess: the metrics do not determine it" }
  batchConstant: { value: 199us, range: [51.6us, 770us], source: "guess: the metrics do not determine it" }
  syncCpu: { value: 218us, range: [84.5us, 564us], source: "guess: the metrics do not determine it" }
  coldSync: { value: 213us, range: [27.7us, 1.63ms], source: "guess: the metrics do not determine it" }
  writePerByte: { value: 8.67ns, range: [1.09ns, 69ns], source: "guess: the metrics do not determine it" }
  idlePerProcess: { value: 12.7ms, range: [2.02ms, 79.6ms], source: "guess: the metrics do not determine it" }
  memoryPerProcess: { value: 94.3MB, range: [52.9MB, 154MB], source: "measured: fitted to metrics; known only together with memoryLedgerGarbage" }
  memoryPerLogEntry: { value: 978B, range: [668B, 1430B], source: "measured: fitted to metrics" }
  memoryLedgerGarbage: { value: 17.4MB, range: [2.17MB, 139MB], source: "guess: the metrics do not determine it; known only together with memoryPerProcess" }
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
