# A validator crashes again after each restart, with ever longer pauses. The others go on.
schema: aurigraph.sim/1
name: crash-loop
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
  - { at: 2s, crash: validator-1, restartAfter: 200ms, crashes: 4 }
thresholds:
  - lost == 0
  - health.restarts == 4
  - finality.p95 < 100ms
