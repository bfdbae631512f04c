# A fifth of the messages to a validator arrive twice, the copies up to 200 ms late.
schema: aurigraph.sim/1
name: duplicates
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
  - { at: 2s, duplicate: leader, share: 0.2, delay: 200ms, for: 5s }
thresholds:
  - lost == 0
  - consensus.leaderChanges == 0
