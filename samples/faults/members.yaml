# A validator joins, the leader hands over, and later leaves.
schema: aurigraph.sim/1
name: members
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
  - { at: 2s, join: validator-5 }
  - { at: 4s, transfer: validator-2 }
  - { at: 6s, leave: leader }
thresholds:
  - lost == 0
  - consensus.voters == 4
  - consensus.leaderlessMs < 100ms
