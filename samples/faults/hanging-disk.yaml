# The disk of the leader hangs, but its heartbeats go on. It steps down, and another validator leads.
schema: aurigraph.sim/1
name: hanging-disk
warmup: 1s
duration: 8s
drain: 20s
costs: skylake-2ghz
deployment:
  containers:
    - { role: validator, count: 5, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
consensus: { diskStallTimeout: 500ms }
workload: { accounts: { count: 1K }, stages: [{ rate: 200/s, for: rest }] }
faults:
  - { at: 3s, stall: leader, for: 4s }
thresholds:
  - lost == 0
  - consensus.leaderChanges == 1
  - consensus.longestStandstillMs < 1.5s
