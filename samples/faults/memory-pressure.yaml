# Something else takes the memory of a container. The container is killed and stays down.
schema: aurigraph.sim/1
name: memory-pressure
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
  - { at: 3s, memory: validator-container-4, take: 990MB, for: 1s }
thresholds:
  - lost == 0
  - consensus.longestStandstillMs < 1s
