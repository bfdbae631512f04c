# A projection: nobody has run this design at full speed. Apart from its name and description, these commands write it:
#   aurigraph-sim init needs.yaml --rate 1M --retention 1d
#   aurigraph-sim plan needs.yaml --machines aws --survive host --out designs
schema: aurigraph.sim/1
name: million-aws
description: The recommended order for 1.0M transactions a second, with a day of archive and the loss of any one machine
warmup: 3s
duration: 1m
drain: 5s
deployment:
  containers:
    - { role: validator, host: machine-1, nodes: 1, cores: 3, memory: 25033MB, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
    - { role: validator, host: machine-2, nodes: 1, cores: 3, memory: 25033MB, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
    - { role: validator, host: machine-3, nodes: 1, cores: 3, memory: 25033MB, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
    - { role: validator, host: machine-4, nodes: 1, cores: 3, memory: 25033MB, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
    - { role: validator, host: machine-5, nodes: 1, cores: 3, memory: 25033MB, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
    - { role: validator, host: machine-6, nodes: 1, cores: 3, memory: 25033MB, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
    - { role: validator, host: machine-7, nodes: 1, cores: 16, memory: 29205MB, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
    - { role: validator, host: machine-8, nodes: 1, cores: 16, memory: 29205MB, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
    - { role: validator, host: machine-9, nodes: 1, cores: 16, memory: 29205MB, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
    - { role: business, host: machine-1, nodes: 1, cores: 29, memory: 33377MB, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
    - { role: business, host: machine-2, nodes: 1, cores: 29, memory: 33377MB, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
    - { role: business, host: machine-3, nodes: 1, cores: 29, memory: 33377MB, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
    - { role: business, host: machine-4, nodes: 1, cores: 29, memory: 33377MB, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
    - { role: business, host: machine-5, nodes: 1, cores: 29, memory: 33377MB, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
    - { role: business, host: machine-6, nodes: 1, cores: 29, memory: 33377MB, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
    - { role: slim, host: machine-10, nodes: 1, cores: 16, memory: 29205MB, follow: full, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
    - { role: slim, host: machine-11, nodes: 1, cores: 16, memory: 29205MB, follow: full, storage: { writeBuffer: 64MB, writeBuffers: 2 }, node: { threads: 512 } }
  hosts:
    - { id: machine-1, machine: c7a.8xlarge, cores: 32, memory: 58411MB, nic: 12.5Gbps, disk: { size: 52614MB, bandwidth: 1.127GB/s, syncLatency: { value: 1.2ms, range: [900us, 2ms], source: the list }, readIops: 4.3K/s, readLatency: { value: 800us, range: [500us, 1.2ms], source: the list }, queueDepth: 32 } }
    - { id: machine-2, machine: c7a.8xlarge, cores: 32, memory: 58411MB, nic: 12.5Gbps, disk: { size: 52614MB, bandwidth: 1.127GB/s, syncLatency: { value: 1.2ms, range: [900us, 2ms], source: the list }, readIops: 4.3K/s, readLatency: { value: 800us, range: [500us, 1.2ms], source: the list }, queueDepth: 32 } }
    - { id: machine-3, machine: c7a.8xlarge, cores: 32, memory: 58411MB, nic: 12.5Gbps, disk: { size: 52614MB, bandwidth: 1.127GB/s, syncLatency: { value: 1.2ms, range: [900us, 2ms], source: the list }, readIops: 4.3K/s, readLatency: { value: 800us, range: [500us, 1.2ms], source: the list }, queueDepth: 32 } }
    - { id: machine-4, machine: c7a.8xlarge, cores: 32, memory: 58411MB, nic: 12.5Gbps, disk: { size: 52614MB, bandwidth: 1.127GB/s, syncLatency: { value: 1.2ms, range: [900us, 2ms], source: the list }, readIops: 4.3K/s, readLatency: { value: 800us, range: [500us, 1.2ms], source: the list }, queueDepth: 32 } }
    - { id: machine-5, machine: c7a.8xlarge, cores: 32, memory: 58411MB, nic: 12.5Gbps, disk: { size: 52614MB, bandwidth: 1.127GB/s, syncLatency: { value: 1.2ms, range: [900us, 2ms], source: the list }, readIops: 4.3K/s, readLatency: { value: 800us, range: [500us, 1.2ms], source: the list }, queueDepth: 32 } }
    - { id: machine-6, machine: c7a.8xlarge, cores: 32, memory: 58411MB, nic: 12.5Gbps, disk: { size: 52614MB, bandwidth: 1.127GB/s, syncLatency: { value: 1.2ms, range: [900us, 2ms], source: the list }, readIops: 4.3K/s, readLatency: { value: 800us, range: [500us, 1.2ms], source: the list }, queueDepth: 32 } }
    - { id: machine-7, machine: c6in.4xlarge, cores: 16, smtYield: { value: 0.6, range: [0.55, 0.7], source: guess }, memory: 29205MB, nic: 25Gbps, disk: { size: 52614MB, bandwidth: 1.127GB/s, syncLatency: { value: 1.2ms, range: [900us, 2ms], source: the list }, readIops: 4.3K/s, readLatency: { value: 800us, range: [500us, 1.2ms], source: the list }, queueDepth: 32 } }
    - { id: machine-8, machine: c6in.4xlarge, cores: 16, smtYield: { value: 0.6, range: [0.55, 0.7], source: guess }, memory: 29205MB, nic: 25Gbps, disk: { size: 52614MB, bandwidth: 1.127GB/s, syncLatency: { value: 1.2ms, range: [900us, 2ms], source: the list }, readIops: 4.3K/s, readLatency: { value: 800us, range: [500us, 1.2ms], source: the list }, queueDepth: 32 } }
    - { id: machine-9, machine: c6in.4xlarge, cores: 16, smtYield: { value: 0.6, range: [0.55, 0.7], source: guess }, memory: 29205MB, nic: 25Gbps, disk: { size: 52614MB, bandwidth: 1.127GB/s, syncLatency: { value: 1.2ms, range: [900us, 2ms], source: the list }, readIops: 4.3K/s, readLatency: { value: 800us, range: [500us, 1.2ms], source: the list }, queueDepth: 32 } }
    - { id: machine-10, machine: c6in.4xlarge, cores: 16, smtYield: { value: 0.6, range: [0.55, 0.7], source: guess }, memory: 29205MB, nic: 25Gbps, disk: { size: 33916283MB, bandwidth: 1.155GB/s, syncLatency: { value: 2ms, range: [1.2ms, 4ms], source: the list }, readIops: 4.5K/s, readLatency: { value: 1.05ms, range: [800us, 1.8ms], source: the list }, queueDepth: 32 } }
    - { id: machine-11, machine: c6in.4xlarge, cores: 16, smtYield: { value: 0.6, range: [0.55, 0.7], source: guess }, memory: 29205MB, nic: 25Gbps, disk: { size: 33916283MB, bandwidth: 1.155GB/s, syncLatency: { value: 2ms, range: [1.2ms, 4ms], source: the list }, readIops: 4.5K/s, readLatency: { value: 1.05ms, range: [800us, 1.8ms], source: the list }, queueDepth: 32 } }
    - { id: gateway-1, machine: c6in.2xlarge, cores: 8, smtYield: { value: 0.6, range: [0.55, 0.7], source: guess }, memory: 14602MB, nic: 12.5Gbps, disk: { size: 10738MB, bandwidth: 131MB/s, syncLatency: { value: 2ms, range: [1.2ms, 4ms], source: the list }, readIops: 3K/s, readLatency: { value: 1.05ms, range: [800us, 1.8ms], source: the list }, queueDepth: 32 } }
  infrastructure:
    - { name: haproxy, host: gateway-1, cores: 3, memory: 512MB }
    - { name: prometheus, host: gateway-1, cores: 0.4, memory: 1GB }
    - { name: grafana, host: gateway-1, cores: 0.1, memory: 512MB }
network:
  nic: 10Gbps
  default:
    latency:
      value: 0.25ms
      range:
        - 0.1ms
        - 0.25ms
      source: "guess: half of the round trips of 0.2 to 0.5 ms between idle servers in one hall"
    loss: 0
    bandwidth: 5Gbps
  local:
    latency: { value: 30us, range: [20us, 50us], source: "guess: loopback through the kernel" }
    bandwidth: { value: 25Gbps, range: [10Gbps, 40Gbps], source: "guess: one stream through the loopback of the kernel" }
  chunk: 256KB
  window: 150MB
  peerBuffer: 10MB
storage: { retention: 1d, state: memory, checkpointInterval: 5s, nonces: ordered }
workload:
  transactionSize: 250B
  client: { protocol: grpc-batch, failover: true }
  stages:
    - { rate: 0/s, for: 1s }
    - { rampTo: 1000000/s, over: 1s }
    - { rate: 1000000/s, for: rest }
thresholds:
  - lost == 0
  - committedTps >= 989612
  - finality.p95 < 200ms
costs:
  name: reference
  date: "2026-12-26"
  machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
  version: "0.2.0"
  kernel: { sha256PerByte: 0.568ns, copyPerByte: 0.0233ns, lookup: 8.86ns, verifyEd25519: 55.1us }
  messageConstant: { value: 13.4us, uncertainty: 0.53, source: "measured: fitted to live reference networks" }
  messagePerByte:
    value: 0.45ns
    uncertainty: 0.4
    source: "measured: CPU time of event loops with batches of 1 MB, by the copies that each sends"
  compressPerByte:
    value: 4ns
    uncertainty: 0.5
    source: "guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster"
  decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "guess: their lower bound, too, 500 MB/s" }
  verifySignature:
    none: 0ns
    ed25519:
      value: 67.7us
      uncertainty: 0.16
      source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.24, as fitted for Ed25519 in live networks"
    ecdsa-p256:
      value: 83.1us
      uncertainty: 0.16
      source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.24, as fitted for Ed25519 in live networks"
    ml-dsa-44:
      value: 149us
      uncertainty: 0.16
      source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.24, as fitted for Ed25519 in live networks"
    ml-dsa-65:
      value: 244us
      uncertainty: 0.16
      source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.24, as fitted for Ed25519 in live networks"
    ml-dsa-87:
      value: 397us
      uncertainty: 0.16
      source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.24, as fitted for Ed25519 in live networks"
  hashConstant: { value: 327ns, uncertainty: 0.21, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
  hashPerByte: { value: 0.557ns, uncertainty: 0.03, source: "measured: SHA-256 of 256 KiB" }
  batchPerTransaction: { value: 53.2ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  requestPerTransaction: 0ns
  serialPerTransaction: 0ns
  serialPerCopy: 0ns
  applyPerTransaction: { value: 337ns, uncertainty: 0.69, source: "measured: fitted to live reference networks" }
  contextSwitch:
    value: 1.46us
    uncertainty: 0.6
    source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more"
  diskSyncLatency: 222us
  diskBandwidth: 2.6GB/s
  diskReadBandwidth: 3.19GB/s
  diskReadIops: 76.6K/s
  diskQueueDepth: 32
  diskReadLatency: 51.8us
  storeReadCpu:
    value: 3.59us
    uncertainty: 0.95
    source: "measured: fitted to live reference networks; known only together with storeWritePerAccount"
  storeMissCpu: { value: 34.4us, uncertainty: 0.21, source: "measured: fitted to live reference networks" }
  storeReadsPerTransaction: 2
  storeReadAhead: 4
  storeMergePerByte:
    value: 14ns
    uncertainty: 0.43
    source: "measured: CPU time of a RocksDB compaction that merges 12500 accounts into 100000, per byte written"
  storeCompressionRatio: 1
  quantum: 1ms
  wakeUp: { value: 19.2us, uncertainty: 0.57, source: "measured: fitted to live reference networks" }
  coldWakeUp: { value: 324us, uncertainty: 0.41, source: "measured: fitted to live reference networks" }
  wakeUpLatency: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  submission: { value: 7.13us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  batchConstant: { value: 643ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  entryConstant: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  handOver: { value: 22us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  coldHandOver: { value: 457us, uncertainty: 0.57, source: "measured: fitted to live reference networks" }
  lookUpPerAccount: { value: 1.27us, uncertainty: 0.63, source: "measured: fitted to live reference networks" }
  syncCpu: { value: 75.6us, uncertainty: 0.16, source: "measured: fitted to live reference networks" }
  coldSync: { value: 81us, uncertainty: 0.83, source: "measured: fitted to live reference networks" }
  writePerByte:
    value: 0.85ns
    uncertainty: 0.4
    source: "measured: CPU time of log and archive writers with batches of 1 MB"
  diskSyncSpread: 0.17
  checkpointConstant: { value: 332us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  checkpointPerByte: { value: 6.66ns, uncertainty: 0.3, source: "measured: fitted to live reference networks" }
  checkpointCopyPerByte: { value: 0.437ns, uncertainty: 0.59, source: "measured: fitted to live reference networks" }
  flushPerByte: { value: 6.81ns, uncertainty: 0.57, source: "measured: fitted to live reference networks" }
  storeWritePerAccount:
    value: 4.81us
    uncertainty: 0.95
    source: "measured: fitted to live reference networks; known only together with storeReadCpu"
  idlePerProcess: { value: 12.8ms, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
  idlePerNode: { value: 1.06ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  allocationPerMessage: { value: 861B, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
  allocationPerByte: 1.36
  allocationPerTransaction: { value: 195B, uncertainty: 0.57, source: "measured: fitted to live reference networks" }
  collection: { value: 1.83ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
  startCpu: { value: 797ms, uncertainty: 0.81, source: "measured: fitted to live reference networks" }
  warmUpCpu: { value: 839ms, uncertainty: 0.17, source: "measured: fitted to live reference networks" }
  compileCpu: { value: 6.27ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  uncompiledPerMessage: { value: 30.2us, uncertainty: 0.64, source: "measured: fitted to live reference networks" }
  driverIdle: { value: 23.8ms, uncertainty: 0.18, source: "measured: fitted to live reference networks" }
  driverPerSubmission: { value: 67.5us, uncertainty: 0.15, source: "measured: fitted to live reference networks" }
  driverPerBatch: { value: 48.5us, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
  driverPerTransaction: { value: 131ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
  emulationPerMessage: { value: 39.5us, uncertainty: 0.46, source: "measured: fitted to live reference networks" }
  httpPerTransaction:
    value: 121us
    uncertainty: 0.28
    source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower"
  httpPerByte:
    value: 4.79ns
    uncertainty: 0.95
    source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower"
  grpcPerTransaction:
    value: 94.3us
    uncertainty: 0.28
    source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower"
  grpcPerBatch:
    value: 64.2us
    uncertainty: 0.95
    source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower"
  grpcPerByte:
    value: 2.84ns
    uncertainty: 0.94
    source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower"
  requestWakeUp:
    value: 77.7us
    uncertainty: 0.95
    source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower"
  coldRequest:
    value: 317us
    uncertainty: 0.95
    source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower"
  uncompiledPerRequest:
    value: 179us
    uncertainty: 0.95
    source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower"
  statusPerTransaction:
    value: 0ns
    uncertainty: 0.95
    source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower"
  tlsPerRequest: { value: 10us, uncertainty: 0.5, source: "guess: the order of magnitude" }
  tlsPerByte: { value: 1ns, uncertainty: 0.5, source: "guess: the order of magnitude" }
  gatewayPerRequest:
    value: 45us
    uncertainty: 0.5
    source: "guess: one thread of HAProxy passed 11K submissions and as many questions a second"
  gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "guess: the order of magnitude" }
  allocationPerHttp:
    value: 6470B
    uncertainty: 0.49
    source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower"
  allocationPerGrpc:
    value: 7920B
    uncertainty: 0.49
    source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower"
  driverPerHttp:
    value: 93.3us
    uncertainty: 0.35
    source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower"
  driverPerGrpc:
    value: 87.9us
    uncertainty: 0.37
    source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower"
  driverPerGrpcBatch:
    value: 0ns
    uncertainty: 0.95
    source: "measured: fitted to live reference networks; known only together with driverWakeUp; version 0.3.0, on a machine a third slower"
  driverWakeUp:
    value: 613us
    uncertainty: 0.82
    source: "measured: fitted to live reference networks; known only together with driverPerGrpcBatch; version 0.3.0"
  memoryPerProcess:
    value: 52.1MB
    uncertainty: 0.06
    source: "measured: fitted to the peak memory of 41 containers of live runs"
  memoryPerNode:
    value: 2.45MB
    uncertainty: 0.42
    source: "measured: fitted to the peak memory of 41 containers of live runs"
  memoryPerConnection:
    value: 36.2KB
    uncertainty: 0.95
    source: "measured: fitted to the peak memory of 41 containers of live runs"
  memoryPerLogEntry:
    value: 864B
    uncertainty: 0.29
    source: "measured: fitted to the peak memory of 41 containers of live runs"
  memoryPerQueuedTransaction:
    value: 563B
    uncertainty: 0.32
    source: "measured: fitted to the peak memory of 41 containers of live runs"
  memoryBodyGarbage:
    value: 15.9MB
    uncertainty: 0.24
    source: "measured: fitted to the peak memory of 41 containers of live runs"
  memoryLedgerGarbage:
    value: 12.6MB
    uncertainty: 0.43
    source: "measured: fitted to the peak memory of 41 containers of live runs"
  memoryPerBodyRate: { value: 1.4MB, uncertainty: 0.19, source: "measured: fitted to the peak memory of 56 containers of live runs" }
  memoryPerStatus:
    value: 759B
    uncertainty: 0.36
    source: "measured: fitted to the peak memory of 51 containers of live runs; version 0.3.0, on a machine a third slower"
batching: { maxDelay: 30ms }
mempool: { maxBytes: 39MB }
