# What `run --live --compare` simulated before the scale model ran; see scenarios/validation/README.md.
schema: aurigraph.sim/1
name: option-a-projected
description: "Option A, 36 nodes, under the load claimed for the baseline"
seed: 42
warmup: 0.4s
duration: 0.6s
drain: 10s
deployment:
  name: option-a
  hosts:
    - { id: this-machine, cores: 2, memory: 24681188KiB, smtYield: 1 }
  containers:
    - { role: validator, count: 3, nodes: 4, cores: 2, memory: 448MB, host: this-machine, cpuLimit: quota, storage: { cache: { value: 147MB, range: [75MB, 190MB], source: "guess: not stated; 512MB in the baseline; cut to leave room for the load" }, writeBuffer: 64MB, writeBuffers: 1 }, node: { threads: { value: 256, range: [256, 512], source: "guess: not stated for this option; 256 in the baseline, 512 in option B" } } }
    - { role: business, count: 4, nodes: 3, cores: 2, memory: 448MB, host: this-machine, cpuLimit: quota, storage: { cache: { value: 147MB, range: [75MB, 190MB], source: "guess: not stated; 256MB in the baseline; cut to leave room for the load" }, writeBuffer: 64MB, writeBuffers: 1 }, node: { threads: { value: 256, range: [256, 512], source: "guess: not stated for this option; 256 in the baseline, 512 in option B" } } }
    - { role: slim, count: 6, nodes: 2, cores: 2, memory: 256MB, host: this-machine, cpuLimit: quota, follow: { value: full, among: [full, headers], source: the source has slim nodes as full archives and as keepers of headers }, storage: { cache: { value: 35MB, range: [10MB, 35MB], source: "guess: not stated" }, writeBuffer: { value: 32MB, range: [16MB, 32MB], source: "guess: not stated; 64MB in the baseline; cut to leave room for the load" }, writeBuffers: 1 }, node: { threads: { value: 256, range: [256, 512], source: "guess: not stated for this option; 256 in the baseline, 512 in option B" } } }
  infrastructure: []
  process: container
  quotaPeriod: 0.1s
  onMemoryLimit: kill
network:
  nic: unlimited
  default: { latency: 125ns, loss: 0, bandwidth: unlimited }
  local: { latency: 125ns, bandwidth: 2Tbps }
  links: []
  chunk: 256KB
  window: 4MB
  messageBatching: { maxDelay: 0ns, maxMessages: 100 }
  peerBuffer: 10MB
  compression: { codec: none, above: 1KiB, ratio: 0.6 }
consensus:
  protocol: hyperraft
  quorum: { value: majority, among: [majority, supermajority], source: "the white paper has two thirds, the code a majority" }
  electionTimeout: { min: { value: 150ms, range: [0.1s, 150ms], source: "guess: not stated for this option; 150ms in the baseline, 100ms in option B" }, max: { value: 0.3s, range: [0.2s, 0.3s], source: "guess: not stated for this option; 300ms in the baseline, 200ms in option B" } }
  heartbeat: { value: 50ms, range: [40ms, 50ms], source: "guess: not stated for this option; 50ms in the baseline, 40ms in option B" }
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
  maxTransactions: { value: 50K, range: [50K, 100K], source: "guess: not stated for this option; 50K in the baseline, 100K in option B" }
  maxBytes: 32MB
  maxDelay: { value: 10ms, range: [5ms, 50ms], source: "guess: not stated for this option; 10ms in option B, 5ms in option C, 50ms in the code" }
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
  start: cold
storage:
  nonces: any
  engine: rocksdb
  state: disk
  cache: 200MB
  writeBuffer: 64MB
  writeBuffers: 2
  compression: snappy
  bloomFilterBits: 10
  accountSize: { value: 125B, range: [64B, 500B], source: "guess: the source has no size of an account" }
  dataSize: auto
  writeAmplification: auto
  sync: batch
crypto:
  scheme: { value: ed25519, among: [ed25519, ml-dsa-65, ml-dsa-87], source: "guess: the white paper has Dilithium at level 5, a running system reported level 3, the code checks nothing" }
  verify: { value: ingress, among: [ingress, every-validator], source: "guess: the source does not say whether validators check again" }
costs: costs.yaml
machine:
  coreSpeed: 1
  cryptoSpeed: 1
  uncertainty: 0.1
workload:
  transactionSize: { value: 250B, range: [250B, 768B], source: "the source has 250, 348, 500 and 512 to 768 bytes" }
  arrival: poisson
  retry: none
  client: { latency: 0ns, host: this-machine }
  submitTo: business
  imbalance: none
  accounts: { count: { value: 1M, range: [100K, 100M], source: "guess: the source names no number of accounts" }, skew: none, existing: 1 }
  operations: none
  stages:
    - { rate: 3K/s, for: rest }
faults: []
thresholds:
  - lost == 0
safety:
  checks: on
  liveness: off
  undecided: fail
live:
  slowdown: 80
