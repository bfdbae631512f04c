# A validator gets an empty disk. It rejoins as a new member and votes once it has caught up.
schema: aurigraph.sim/1
name: replaced-disk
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
  - { at: 3s, crash: validator-2, restartAfter: 500ms, disk: wiped }
thresholds:
  - lost == 0
  - consensus.voters == 5
  - health.restarts == 1
