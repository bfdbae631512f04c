# The clock of a validator jumps by ten seconds, another one runs twice as fast. Elections may follow, but nothing is lost.
schema: aurigraph.sim/1
name: clock-jump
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
  - { at: 3s, clock: validator-1, jump: 10s, for: 1s }
  - { at: 5s, clock: validator-2, rate: 2, for: 2s }
thresholds:
  - lost == 0
  - finality.p95 < 100ms
