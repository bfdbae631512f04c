# The round `create-asset-8000` in benchmarks/api/fabric/fixed-tps-runs.yaml of Hyperledger's caliper-benchmarks: each transaction sends a
# new asset of 8,000 bytes, at a fixed rate of 100 a second. The network is our own choice. These things differ from that round:
# - Caliper's assets repeat one word, so they compress well. Ours do not compress, and need more disk.
# - Each of Caliper's ten workers numbers its keys in sequence. Our keys are random, so the store merges more.
# - Caliper's round lasts 300 s.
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
  stages: [ { rate: 100/s, for: rest } ]

thresholds:
  - lost == 0
