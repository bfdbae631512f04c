# Do clients see a single linearizable register while leaders crash, links fail and disks are slow?
schema: aurigraph.sim/1
name: register-under-faults
description: Five clients read, write and compare-and-set one register at five validators through eight faults; their history is judged for linearizability
warmup: 2s
duration: 28s
drain: 5s

deployment:
  containers:
    - { role: validator, count: 5, cores: 4, memory: 1GB }
    - { role: business,  count: 1, cores: 4, memory: 1GB }
network: lan-10g
costs: skylake-2ghz

batching:
  maxTransactions: 4
workload:
  client: { latency: 200us }
  operations: { model: register, clients: 5, think: 20ms, timeout: 200ms }
  stages:
    - { rate: 500/s, for: rest }

faults:
  - { at: 4s,  isolate: leader, direction: outbound, for: 2s }
  - { at: 8s,  isolate: leader, direction: inbound, for: 2s }
  - { at: 11s, crash: leader, restartAfter: 2s }
  - { at: 14s, partition: [[leader, validator-1], [rest]], for: 2s }
  - { at: 18s, slow: leader, disk: 0.02, for: 2s }
  - { at: 21s, crash: validator-3, restartAfter: 1s }
  - { at: 23s, isolate: leader, direction: both, for: 2s }
  - { at: 26s, link: { from: validator-1, to: validator-2 }, latency: 80ms, loss: 0.2, for: 3s }

thresholds:
  - lost == 0
