# Three validators under a steady load.
schema: aurigraph.sim/1
name: steady
warmup: 1s
duration: 2s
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
thresholds:
  - lost == 0
  - finality.p95 < 50ms
