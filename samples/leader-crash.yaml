# The leader crashes under load and restarts. How long is nothing committed, and is anything lost?
schema: aurigraph.sim/1
name: leader-crash
description: Five validators lose their leader at 4 s and cut one off at 8 s, under 20,000 transactions a second
warmup: 2s
duration: 10s
drain: 5s

deployment:
  containers:
    - { role: validator, count: 5, cores: 4, memory: 1GB }
    - { role: business,  count: 2, cores: 4, memory: 1GB }
    - { role: slim,      count: 1, cores: 2, memory: 1GB }
network: lan-10g
costs: skylake-2ghz

batching:
  maxTransactions: 100
workload:
  stages:
    - { rate: 20K/s, for: rest }

faults:
  - { at: 4s, crash: leader, restartAfter: 2s }
  - { at: 8s, isolate: validator-2, direction: both, for: 1s }

thresholds:
  - lost == 0
  - consensus.leaderlessMs < 1s
