# A slow disk delays its validator, but not the others.
schema: aurigraph.sim/1
name: slow-disk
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
  - { at: 3s, slow: validator-3, disk: 0.01, for: 3s }
thresholds:
  - lost == 0
  - finality.p99 < 100ms
