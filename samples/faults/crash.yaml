# The leader crashes. The others elect a new one, and nothing is lost.
schema: aurigraph.sim/1
name: crash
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
  - { at: 3s, crash: leader, restartAfter: 2s }
thresholds:
  - lost == 0
  - consensus.leaderChanges == 1
  - consensus.longestStandstillMs < 1s
