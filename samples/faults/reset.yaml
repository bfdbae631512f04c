# Connections break ten times a second. What was under way is sent again.
schema: aurigraph.sim/1
name: reset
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
  - { from: 2s, every: 100ms, until: 6s, reset: { from: validator-1, to: validator-2 } }
thresholds:
  - lost == 0
  - finality.p95 < 500ms
