schema: aurigraph.sim/1
name: members
description: Three validators grow to five under load, and one leaves again. Runs in simulation, and with `run --live`.
warmup: 8s
duration: 16s
drain: 10s
deployment:
  containers:
    - { role: validator, count: 5, cores: 2, memory: 1GB }
    - { role: business, count: 2, cores: 2, memory: 1GB }
    - { role: slim, cores: 2, memory: 1GB }
network: lan-10g
costs: skylake-2ghz
consensus: { electionTimeout: 500ms, heartbeat: 100ms }
batching: { maxDelay: 100ms } # Each batch costs every node CPU time: few batches leave half of two cores idle.
storage: { cache: 32MB, writeBuffer: 16MB, dataSize: 16MB }
node: { threads: 64 }
workload:
  accounts: { count: 100K, skew: none }
  stages: [ { rate: 300/s, for: rest } ]
faults:
  - { at: 10s, join: validator-4 }
  - { at: 14s, join: validator-5 }
  - { at: 20s, leave: validator-2 }
thresholds:
  - throughput.lost == 0
  - consensus.voters == 4
  - finality.p99 < 300ms
