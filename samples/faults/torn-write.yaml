# A validator crashes in the middle of its writes. It keeps some of them and goes on.
schema: aurigraph.sim/1
name: torn-write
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
  - { at: 3s, crash: leader, restartAfter: 500ms, disk: torn }
thresholds:
  - lost == 0
  - health.restarts == 1
