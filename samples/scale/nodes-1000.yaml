# Every node applies every batch, so the work of a run is batches times nodes: here 400 batches a second on 1,000 nodes.
schema: aurigraph.sim/1
name: nodes-1000
description: 100 validators, 100 business nodes and 800 slim nodes at 100K transactions a second
warmup: 1s
duration: 4s
drain: 5s

deployment:
  containers:
    - { role: validator, count: 100, cores: 8, memory: 4GB }
    - { role: business,  count: 100, cores: 4, memory: 2GB }
    - { role: slim,      count: 800, cores: 2, memory: 1GB }
network: lan-10g

batching:
  maxDelay: 250ms

storage:
  state: memory

workload:
  stages:
    - { rate: 100K/s, for: rest }

thresholds:
  - lost == 0
