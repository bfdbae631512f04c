# A validator is cut off for 50 ms twice a second. Pre-votes keep it from disturbing the leader.
schema: aurigraph.sim/1
name: flapping-link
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
  - { from: 2s, every: 500ms, until: 7s, isolate: validator-2, for: 50ms }
thresholds:
  - lost == 0
  - consensus.leaderChanges == 0
  - finality.p95 < 100ms
