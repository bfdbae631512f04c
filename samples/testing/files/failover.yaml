# The leader crashes under load, and restarts a second later.
schema: aurigraph.sim/1
name: failover
warmup: 1s
duration: 4s
network: lan-10g
deployment:
  containers:
    - { role: validator, count: 3, cores: 2, memory: 1GB }
    - { role: business, count: 1, cores: 2, memory: 1GB }
batching:
  maxDelay: 10ms
workload:
  stages:
    - { rate: 1K/s, for: rest }
faults:
  - { at: 2s, crash: leader, restartAfter: 1s }
thresholds:
  - lost == 0
