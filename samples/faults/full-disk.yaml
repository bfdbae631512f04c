# A disk is full for two seconds. Its validator stops, and starts again when there is space.
schema: aurigraph.sim/1
name: full-disk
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
  - { at: 3s, diskError: validator-1, for: 2s }
thresholds:
  - lost == 0
  - health.restarts == 1
