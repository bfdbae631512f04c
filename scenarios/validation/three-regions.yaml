schema: aurigraph.sim/1
name: three-regions
description: A validator in each of three regions. Runs in simulation, and with `run --live --emulate-network` on one machine.
warmup: 4s
duration: 6s
drain: 10s
deployment:
  containers:
    - { role: validator, region: eu-central, cores: 2, memory: 1GB }
    - { role: validator, region: us-east, cores: 2, memory: 1GB }
    - { role: validator, region: ap-northeast, cores: 2, memory: 1GB }
    - { role: business, region: eu-central, cores: 2, memory: 1GB }
network: wan-3-regions
consensus: { electionTimeout: 1s, heartbeat: 200ms }
storage: { cache: 32MB, writeBuffer: 16MB, nonces: any }
workload:
  accounts: { count: 10K, skew: none }
  stages: [ { rate: 200/s, for: rest } ]
