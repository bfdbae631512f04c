# The round `create-asset-8000` of the fixed-asset benchmark in Hyperledger's caliper-benchmarks: each transaction sends a new asset of
# 8,000 bytes, at a fixed rate of 125 a second. Other rounds use other sizes. The network is our own choice.
schema: aurigraph.sim/1
name: caliper-create-asset
description: Caliper's creation of fixed assets of 8 KB on three validators, starting from an empty ledger
warmup: 6s
duration: 10s

deployment:
  containers:
    - { role: validator, count: 3, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
network: lan-10g
consensus: { electionTimeout: 1s, heartbeat: 100ms }
storage: { state: memory, cache: 64MB }

workload:
  arrival: constant
  accounts: { count: 10K }
  records: { existing: 0 }
  mix:
    - { name: create-asset, share: 100%, writes: 0, records: { creates: 1, size: 8KB } }
  stages: [ { rate: 125/s, for: rest } ]

thresholds:
  - lost == 0
