# The first experiment: seven nodes, two seconds, 5,000 transactions a second.
schema: aurigraph.sim/1
name: quickstart
description: Four validators, two business nodes and a slim node on a fast local network take 5,000 transactions a second
warmup: 500ms
duration: 1500ms
drain: 2s

deployment:
  containers:
    - { role: validator, count: 4, cores: 2, memory: 1GB }
    - { role: business,  count: 2, cores: 2, memory: 1GB }
    - { role: slim,      count: 1, cores: 1, memory: 1GB }
network: lan-10g
costs: skylake-2ghz

batching:
  maxTransactions: 20            # a business node admits about 25 in 10 ms, the longest time until a batch closes

workload:
  stages:
    - { rate: 5K/s, for: rest }

thresholds:
  - lost == 0
  - committedTps >= 4.5K
  - finality.p95 < 50ms
