schema: aurigraph.sim/1
name: assets
description: A registry that starts with 10,000 assets, on four nodes that also fit on one small machine.
application: assets
warmup: 6s # Live nodes compile their code first.
duration: 4s
deployment:
  containers:
    - { role: validator, count: 3, cores: 2, memory: 2GB }
    - { role: business, cores: 2, memory: 2GB }
consensus: { electionTimeout: 1s, heartbeat: 100ms }
batching: { maxDelay: 50ms }
workload:
  accounts: { count: 1K }
  records: { existing: 10K }
  stages: [ { rate: 300/s, for: rest } ]
thresholds:
  - lost == 0
  - committedTps >= 240
