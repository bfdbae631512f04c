# The process of the leader freezes for two seconds, as in a long garbage collection. When it wakes, it follows the new leader.
schema: aurigraph.sim/1
name: frozen-leader
warmup: 1s
duration: 8s
drain: 20s
costs: skylake-2ghz
deployment:
  containers:
    - { role: validator, count: 5, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
workload: { accounts: { count: 1K }, stages: [{ rate: 200/s, for: rest }] }
faults:
  - { at: 3s, pause: leader, for: 2s }
thresholds:
  - lost == 0
  - consensus.leaderChanges == 1
  - consensus.longestStandstillMs < 1s
