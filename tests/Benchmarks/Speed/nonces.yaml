# An overload of transfers whose accounts are on disk. Nothing is signed, so looking up and writing accounts is most of the work.
schema: aurigraph.sim/1
name: nonces
warmup: 5s
duration: 6s
drain: 3s
deployment:
  containers:
    - { role: validator, cores: 2, memory: 2GB }
    - { role: business, cores: 2, memory: 2GB }
consensus: { electionTimeout: 2s, heartbeat: 200ms }
crypto: { scheme: none }
workload: { transactionSize: 64B, accounts: { count: 1M, skew: none }, stages: [ { rate: 150K/s, for: rest } ] }
