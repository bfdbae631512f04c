# The roles, memory limits, windows and storage of `million`, unsigned, for real processes on one machine and without a slowdown:
#   aurigraph-sim run scenarios/validation/million-under-faults.yaml --live
# Set the rate to half of what your machine carries. The nodes write five times 250 bytes for each transaction, and keep most of it.
# The run fails if a node stops by itself, or if the acknowledged transfers do not add up to the balances. A node that does not catch up
# is named in a warning.
schema: aurigraph.sim/1
name: million-under-faults
description: Each kind of node of `million` is in turn paused for 5 s, killed and restarted
warmup: 30s # Nine processes compile their hot code first.
duration: 120s
drain: 30s

deployment:
  containers:
    - { role: validator, count: 3, cores: 4, memory: 512MB }
    - { role: business, count: 3, cores: 49, memory: 1024MB }
    - { role: slim, count: 2, cores: 2, memory: 256MB, storage: { writeBuffer: 32MB } }

network: { nic: 25Gbps, default: { latency: 10us }, window: 37MB }
# Longer timeouts than in `million`: here eight processes and the driver wait for the cores of one machine.
consensus: { electionTimeout: 1s, heartbeat: 200ms, appendDelay: 10ms, dissemination: leader }
batching: { maxDelay: 10ms }
mempool: { maxBytes: 73MB }

workload:
  stages: [ { rampTo: 50K/s, over: 30s }, { rate: 50K/s, for: rest } ]
  accounts: { count: 1M }
  transactionSize: 250B

crypto: { scheme: none }
storage: { state: memory, checkpointInterval: 5s, nonces: ordered, writeBuffers: 1 }
costs: { base: unknown-disk, diskBandwidth: 8GB/s, diskSyncLatency: 100us }

faults:
  - { at: 35s, pause: slim-1, for: 5s }
  - { at: 47s, crash: slim-1, restartAfter: 5s }
  - { at: 63s, pause: business-1, for: 5s }
  - { at: 75s, crash: business-1, restartAfter: 5s }
  - { at: 91s, pause: follower, for: 5s }
  - { at: 103s, crash: follower, restartAfter: 5s }
  - { at: 119s, pause: leader, for: 5s }
  - { at: 131s, crash: leader, restartAfter: 5s }

thresholds:
  - lost == 0
