# Validators send the committed stream to eight observers. These relay it through a tree of five levels.
schema: aurigraph.sim/1
name: nodes-10000
description: 100 validators and 9,900 observers at 20K transactions a second
warmup: 1s
duration: 4s
drain: 5s

deployment:
  containers:
    - { role: validator, count: 100,  cores: 8, memory: 4GB }
    - { role: slim,      count: 9900, cores: 2, memory: 1GB }
network: lan-10g

observers:
  dissemination: tree
  fanOut: 8

batching:
  maxDelay: 250ms

storage:
  state: memory

workload:
  submitTo: validator
  stages:
    - { rate: 20K/s, for: rest }

thresholds:
  - lost == 0
