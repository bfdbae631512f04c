schema: aurigraph.sim/1
name: smallbank
description: SmallBank with 10,000 customers on four nodes, which also fit on one small machine.
application: smallbank
warmup: 6s # Live nodes compile their code first.
duration: 4s
deployment:
  containers:
    - { role: validator, count: 3, cores: 2, memory: 2GB }
    - { role: business, cores: 2, memory: 2GB }
consensus: { electionTimeout: 1s, heartbeat: 100ms }
batching: { maxDelay: 50ms }
storage: { state: memory }
workload:
  accounts: { count: 20K, skew: { zipf: 0.8 } }
  stages: [ { rate: 500/s, for: rest } ]
thresholds:
  - lost == 0
  - committedTps >= 400
