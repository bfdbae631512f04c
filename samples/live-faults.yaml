schema: aurigraph.sim/1
name: live-faults
description: Five validators and one business node live through kills, pauses, a partition, a full disk and a damaged log. Runs in simulation, and with `run --live` in six processes.
warmup: 10s
duration: 47s
drain: 30s
deployment:
  containers:
    - { role: validator, count: 5, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
network: lan-10g
costs: skylake-2ghz
consensus: { electionTimeout: 1s, heartbeat: 200ms }
batching: { maxDelay: 100ms } # Each batch costs every node CPU time: few batches leave half of two cores idle.
storage: { cache: 32MB, writeBuffer: 16MB, dataSize: 16MB }
node: { threads: 64 }
workload:
  accounts: { count: 100K, skew: none }
  stages: [ { rate: 300/s, for: rest } ]
faults: # Kills come last: processes need some seconds to start.
  - { at: 12s, pause: leader, for: 3s }
  - { at: 16s, pause: validator-3, for: 2s }
  - { at: 19s, partition: [ [ leader, validator-4 ], [ rest ] ], for: 3s }
  - { at: 23s, crash: leader, restartAfter: 1s }
  - { at: 32s, crash: validator-1, restartAfter: 1s }
  - { at: 32s, crash: validator-2, restartAfter: 1s }
  - { at: 41s, diskError: leader, for: 3s }
  - { at: 49s, crash: validator-5, restartAfter: 1s, disk: damaged }
  - { at: 51s, crash: validator-1, restartAfter: 1s }
  - { at: 51s, crash: validator-2, restartAfter: 1s }
  - { at: 51s, crash: validator-3, restartAfter: 1s }
  - { at: 51s, crash: validator-4, restartAfter: 1s }
thresholds:
  - throughput.lost == 0
