# Workload B of the Yahoo! Cloud Serving Benchmark: mostly reads. Source: workloads/workloadb and the defaults of YCSB's core workload.
# A record has ten fields of 100 bytes, and an update sends one field. YCSB's ScrambledZipfianGenerator chooses among ten billion ranks and
# hashes them onto the records, so the hottest record gets 3.8 % of the requests, and about half of them are spread evenly.
# Here, a read is a transaction that the validators order. The network, the rate and the number of records are our own choices.
schema: aurigraph.sim/1
name: ycsb-b
description: YCSB workload B on three validators, with 95 % reads and 5 % updates of 1 KB records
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
  accounts: { count: 10K, skew: { zipf: 0.99 } }
  records: { existing: 200K, ranks: 10000M }
  mix:
    - { name: read, share: 95%, size: 128B, writes: 0, records: { reads: 1, size: 1KB } }
    - { name: update, share: 5%, size: 228B, writes: 0, records: { changes: 1, size: 1KB } }
  stages: [ { rate: 2K/s, for: rest } ]

thresholds:
  - lost == 0
