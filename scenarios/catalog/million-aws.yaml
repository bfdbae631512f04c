# Written by `aurigraph-sim capacity`. It is a projection: nobody has run it on real hardware.
schema: aurigraph.sim/1
name: million-aws
description: The design for 1.0M transactions a second that the capacity report of the four options recommends
warmup: 3s
duration: 1m
drain: 10s
deployment:
  name: option-b
  process: container
  containers:
    - { role: validator, host: machine-1, nodes: 1, cores: 3, memory: 23811MB, storage: { writeBuffer: 64MB, writeBuffers: 1 }, node: { threads: 512 } }
    - { role: validator, host: machine-2, nodes: 1, cores: 3, memory: 23811MB, storage: { writeBuffer: 64MB, writeBuffers: 1 }, node: { threads: 512 } }
    - { role: validator, host: machine-3, nodes: 1, cores: 3, memory: 23811MB, storage: { writeBuffer: 64MB, writeBuffers: 1 }, node: { threads: 512 } }
    - { role: validator, host: machine-4, nodes: 1, cores: 3, memory: 23811MB, storage: { writeBuffer: 64MB, writeBuffers: 1 }, node: { threads: 512 } }
    - { role: validator, host: machine-5, nodes: 1, cores: 48, memory: 87617MB, storage: { writeBuffer: 64MB, writeBuffers: 1 }, node: { threads: 512 } }
    - { role: business, host: machine-1, nodes: 1, cores: 60, memory: 93011MB, storage: { writeBuffer: 64MB, writeBuffers: 1 }, node: { threads: 512 } }
    - { role: business, host: machine-2, nodes: 1, cores: 60, memory: 93011MB, storage: { writeBuffer: 64MB, writeBuffers: 1 }, node: { threads: 512 } }
    - { role: business, host: machine-3, nodes: 1, cores: 60, memory: 93011MB, storage: { writeBuffer: 64MB, writeBuffers: 1 }, node: { threads: 512 } }
    - { role: business, host: machine-4, nodes: 1, cores: 60, memory: 93011MB, storage: { writeBuffer: 64MB, writeBuffers: 1 }, node: { threads: 512 } }
    - { role: slim, host: machine-6, nodes: 1, cores: 16, memory: 29205MB, follow: full, storage: { writeBuffer: 32MB, writeBuffers: 1 }, node: { threads: 512 } }
    - { role: slim, host: machine-7, nodes: 1, cores: 16, memory: 29205MB, follow: full, storage: { writeBuffer: 32MB, writeBuffers: 1 }, node: { threads: 512 } }
  hosts:
    - { id: machine-1, machine: c7a.16xlarge, cores: 64, memory: 116823MB, nic: 25Gbps, disk: { size: 77310MB, bandwidth: 2.359GB/s, syncLatency: { value: 1.2ms, range: [900us, 2ms], source: the list }, readIops: 9K/s, readLatency: { value: 800us, range: [500us, 1.2ms], source: the list }, queueDepth: 32 } }
    - { id: machine-2, machine: c7a.16xlarge, cores: 64, memory: 116823MB, nic: 25Gbps, disk: { size: 77310MB, bandwidth: 2.359GB/s, syncLatency: { value: 1.2ms, range: [900us, 2ms], source: the list }, readIops: 9K/s, readLatency: { value: 800us, range: [500us, 1.2ms], source: the list }, queueDepth: 32 } }
    - { id: machine-3, machine: c7a.16xlarge, cores: 64, memory: 116823MB, nic: 25Gbps, disk: { size: 77310MB, bandwidth: 2.359GB/s, syncLatency: { value: 1.2ms, range: [900us, 2ms], source: the list }, readIops: 9K/s, readLatency: { value: 800us, range: [500us, 1.2ms], source: the list }, queueDepth: 32 } }
    - { id: machine-4, machine: c7a.16xlarge, cores: 64, memory: 116823MB, nic: 25Gbps, disk: { size: 77310MB, bandwidth: 2.359GB/s, syncLatency: { value: 1.2ms, range: [900us, 2ms], source: the list }, readIops: 9K/s, readLatency: { value: 800us, range: [500us, 1.2ms], source: the list }, queueDepth: 32 } }
    - { id: machine-5, machine: c7a.12xlarge, cores: 48, memory: 87617MB, nic: 18.75Gbps, disk: { size: 76236MB, bandwidth: 1.875GB/s, syncLatency: { value: 1.2ms, range: [900us, 2ms], source: the list }, readIops: 7.2K/s, readLatency: { value: 800us, range: [500us, 1.2ms], source: the list }, queueDepth: 32 } }
    - { id: machine-6, machine: c6in.4xlarge, cores: 16, smtYield: { value: 0.6, range: [0.55, 0.7], source: guess }, memory: 29205MB, nic: 25Gbps, disk: { size: 33915210MB, bandwidth: 1.562GB/s, syncLatency: { value: 2ms, range: [1.2ms, 4ms], source: the list }, readIops: 6K/s, readLatency: { value: 1.05ms, range: [800us, 1.8ms], source: the list }, queueDepth: 32 } }
    - { id: machine-7, machine: c6in.4xlarge, cores: 16, smtYield: { value: 0.6, range: [0.55, 0.7], source: guess }, memory: 29205MB, nic: 25Gbps, disk: { size: 33915210MB, bandwidth: 1.562GB/s, syncLatency: { value: 2ms, range: [1.2ms, 4ms], source: the list }, readIops: 6K/s, readLatency: { value: 1.05ms, range: [800us, 1.8ms], source: the list }, queueDepth: 32 } }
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
consensus:
  quorum: majority
  electionTimeout: 120ms
  heartbeat: 40ms
  heartbeatJitter: 5ms
  maxAppendEntries: 1000
  appendDelay: 10ms
batching: { maxTransactions: 100K, maxDelay: 30ms }
workload:
  stages:
    - { rate: 0/s, for: 1s }
    - { rampTo: 1000000/s, over: 1s }
    - { rate: 1000000/s, for: rest }
  accounts: { count: 1M }
  transactionSize: 250B
  client: { protocol: grpc-batch, failover: true }
crypto: { scheme: ed25519, verify: ingress }
storage: { state: memory, accountSize: 125B, retention: 1d, checkpointInterval: 5s, nonces: ordered }
costs:
  name: unknown-disk
  base: reference
  diskBandwidth: 500MB/s
  diskReadIops: 90K/s
  diskReadLatency: 100us
  diskSyncLatency: 200us
thresholds:
  - lost == 0
  - committedTps >= 989612
  - finality.p95 < 200ms
mempool: { maxBytes: 63MB }
