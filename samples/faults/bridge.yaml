# Two halves of the network reach each other only through validator-3, which is in no group. It is enough for a leader with a quorum.
schema: aurigraph.sim/1
name: bridge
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
  - { at: 3s, partition: [[validator-1, validator-2], [validator-4, validator-5]], for: 4s }
thresholds:
  - lost == 0
  - consensus.longestStandstillMs < 2s
