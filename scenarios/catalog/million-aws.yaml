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
    - { role: validator, host: machine-1, cores: 2, memory: 3072MB, storage: { writeBuffers: 1 } }
    - { role: validator, host: machine-2, cores: 2, memory: 3072MB, storage: { writeBuffers: 1 } }
    - { role: validator, host: machine-3, cores: 2, memory: 3072MB, storage: { writeBuffers: 1 } }
    - { role: business, host: machine-1, cores: 14, memory: 11968MB, storage: { writeBuffers: 1 } }
    - { role: business, host: machine-2, cores: 14, memory: 11968MB, storage: { writeBuffers: 1 } }
    - { role: business, host: machine-3, cores: 14, memory: 11968MB, storage: { writeBuffers: 1 } }
    - { role: slim, host: machine-4, cores: 8, memory: 2048MB, storage: { writeBuffer: 32MB, writeBuffers: 1 } }
    - { role: slim, host: machine-5, cores: 8, memory: 2048MB, storage: { writeBuffer: 32MB, writeBuffers: 1 } }
  hosts:
    - { id: machine-1, machine: c6in.4xlarge, dataPath: "/mnt/data", cores: 16, smtYield: { value: 0.6, range: [0.55, 0.7], source: guess },
        memory: 29205MB, nic: 25Gbps,
        disk: { size: 102006MB, bandwidth: 1.195GB/s, syncLatency: { value: 2ms, range: [1.2ms, 4ms], source: the list }, readIops: 4.6K/s,
        readLatency: { value: 1.05ms, range: [800us, 1.8ms], source: the list }, queueDepth: 32 } }
    - { id: machine-2, machine: c6in.4xlarge, dataPath: "/mnt/data", cores: 16, smtYield: { value: 0.6, range: [0.55, 0.7], source: guess },
        memory: 29205MB, nic: 25Gbps,
        disk: { size: 102006MB, bandwidth: 1.195GB/s, syncLatency: { value: 2ms, range: [1.2ms, 4ms], source: the list }, readIops: 4.6K/s,
        readLatency: { value: 1.05ms, range: [800us, 1.8ms], source: the list }, queueDepth: 32 } }
    - { id: machine-3, machine: c6in.4xlarge, dataPath: "/mnt/data", cores: 16, smtYield: { value: 0.6, range: [0.55, 0.7], source: guess },
        memory: 29205MB, nic: 25Gbps,
        disk: { size: 102006MB, bandwidth: 1.195GB/s, syncLatency: { value: 2ms, range: [1.2ms, 4ms], source: the list }, readIops: 4.6K/s,
        readLatency: { value: 1.05ms, range: [800us, 1.8ms], source: the list }, queueDepth: 32 } }
    - { id: machine-4, machine: c6in.2xlarge, dataPath: "/mnt/data", cores: 8, smtYield: { value: 0.6, range: [0.55, 0.7], source: guess },
        memory: 14602MB, nic: 12.5Gbps,
        disk: { size: 1017407960MB, bandwidth: 781MB/s, syncLatency: { value: 2ms, range: [1.2ms, 4ms], source: the list }, readIops: 25K/s,
        readLatency: { value: 1.05ms, range: [800us, 1.8ms], source: the list }, queueDepth: 32 } }
    - { id: machine-5, machine: c6in.2xlarge, dataPath: "/mnt/data", cores: 8, smtYield: { value: 0.6, range: [0.55, 0.7], source: guess },
        memory: 14602MB, nic: 12.5Gbps,
        disk: { size: 1017407960MB, bandwidth: 781MB/s, syncLatency: { value: 2ms, range: [1.2ms, 4ms], source: the list }, readIops: 25K/s,
        readLatency: { value: 1.05ms, range: [800us, 1.8ms], source: the list }, queueDepth: 32 } }
    - { id: gateway-1, machine: c6in.2xlarge, cores: 8, smtYield: { value: 0.6, range: [0.55, 0.7], source: guess }, memory: 14602MB,
        nic: 12.5Gbps,
        disk: { size: 10738MB, bandwidth: 131MB/s, syncLatency: { value: 2ms, range: [1.2ms, 4ms], source: the list }, readIops: 3K/s,
        readLatency: { value: 1.05ms, range: [800us, 1.8ms], source: the list }, queueDepth: 32 } }
    - { id: gateway-2, machine: c6in.2xlarge, cores: 8, smtYield: { value: 0.6, range: [0.55, 0.7], source: guess }, memory: 14602MB,
        nic: 12.5Gbps,
        disk: { size: 10738MB, bandwidth: 131MB/s, syncLatency: { value: 2ms, range: [1.2ms, 4ms], source: the list }, readIops: 3K/s,
        readLatency: { value: 1.05ms, range: [800us, 1.8ms], source: the list }, queueDepth: 32 } }
  infrastructure:
    - { name: haproxy, host: gateway-1, cores: 2, memory: 512MB }
    - { name: prometheus, host: gateway-1, cores: 0.4, memory: 1GB }
    - { name: grafana, host: gateway-1, cores: 0.1, memory: 512MB }
    - { name: haproxy, host: gateway-2, cores: 2, memory: 512MB }
network: { base: lan-10g, default: { bandwidth: 5Gbps }, window: 140MB }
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
storage: { state: memory, accountSize: 125B, checkpointInterval: 5s }
costs: epyc-milan-ssd
thresholds:
  - lost == 0
  - committedTps >= 989612
  - finality.p95 < 200ms
mempool: { maxBytes: 88MB }
