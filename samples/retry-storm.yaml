# After the outage, the network works for clients that no longer wait: docs/guide/faults.md.
schema: aurigraph.sim/1
name: retry-storm
description: Clients that try again after a second keep a network overloaded, long after an outage of three seconds
warmup: 5s
duration: 25s
drain: 5s

deployment:
  containers:
    - { role: validator, count: 3, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
network: lan-10g
costs: { base: free, applyPerTransaction: 5ms }   # so the network carries 200 transactions a second
batching: { maxTransactions: 10, maxDelay: 10ms }
mempool: { maxTransactions: 10K }                 # with 100, nodes reject what they cannot process in time, and the overload ends

workload:
  retry: { after: 100ms, max: 3, timeout: 1s }
  stages: [{ rate: 100/s, for: rest }]

faults:
  - { at: 10s, pause: validator-1, for: 3s }
  - { at: 10s, pause: validator-2, for: 3s }
  - { at: 10s, pause: validator-3, for: 3s }

thresholds:
  - lost == 0
  - goodputTps < 50                               # of 100; before the outage, clients get all their answers
