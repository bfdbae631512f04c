schema: aurigraph.sim/1
name: live-4-validators
description: Seven nodes that fit on one small machine. Runs in simulation, and with `run --live` in seven processes on loopback.
warmup: 10s
duration: 10s
drain: 10s
deployment:
  containers:
    - { role: validator, count: 4, cores: 2, memory: 1GB }
    - { role: business, count: 2, cores: 2, memory: 1GB }
    - { role: slim, cores: 2, memory: 1GB }
network: lan-10g
costs: skylake-2ghz
consensus: { electionTimeout: 500ms, heartbeat: 100ms }
batching: { maxDelay: 50ms } # Each batch costs every node CPU time: few batches leave half of two cores idle.
storage: { cache: 32MB, writeBuffer: 16MB, dataSize: 16MB }
node: { threads: 64 }
workload:
  accounts: { count: 100K, skew: none }
  stages: [ { rate: 500/s, for: rest } ]
thresholds:
  - lost == 0
  - committedTps >= 475
