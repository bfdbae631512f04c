schema: aurigraph.sim/1
name: one-validator
description: One validator with more contracts than it can execute. tests/Benchmarks/measurements.md compares it on one and on two threads.
warmup: 5s
duration: 6s
drain: 10s
deployment:
  containers: [ { role: validator, cores: 2, memory: 2GB } ]
consensus: { electionTimeout: 1s, heartbeat: 200ms }
batching: { maxTransactions: 500, maxDelay: 200ms }
mempool: { maxTransactions: 3000 }
storage: { state: memory, checkpointInterval: 5s }
crypto: { scheme: none }
workload:
  submitTo: validator
  mix: [ { name: contract, share: 100%, cpu: 200us } ]
  stages: [ { rate: 12K/s, for: rest } ]
