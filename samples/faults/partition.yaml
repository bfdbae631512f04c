# Two validators of five are cut off. The others are a quorum and go on.
schema: aurigraph.sim/1
name: partition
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
  - { at: 3s, partition: [[validator-1, validator-2], [rest]], for: 3s }
thresholds:
  - lost == 0
  - consensus.longestStandstillMs < 1s
