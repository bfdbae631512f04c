# The roles, memory limits, windows and storage of `million`, unsigned, for real processes on one machine and without a slowdown:
#   aurigraph-sim run scenarios/validation/million-under-faults.yaml --live
# Set the rate to half of what your machine carries. The nodes write five times 250 bytes for each transaction, and keep most of it.
# The run fails if a node stops by itself, or if the acknowledged transfers do not add up to the balances. A node that does not catch up
# is named in a warning.
schema: aurigraph.sim/1
name: million-under-faults
description: Each kind of node of `million` is in turn paused for 5 s, killed and restarted
warmup: 3s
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
  stages: [ { rampTo: 60K/s, over: 2s }, { rate: 60K/s, for: rest } ]
  accounts: { count: 1M }
  transactionSize: 250B

crypto: { scheme: none }
storage: { state: memory, checkpointInterval: 5s, nonces: ordered, writeBuffers: 1 }
costs: { base: unknown-disk, diskBandwidth: 8GB/s, diskSyncLatency: 100us }

faults:
  - { at: 8s, pause: slim-1, for: 5s }
  - { at: 20s, crash: slim-1, restartAfter: 5s }
  - { at: 36s, pause: business-1, for: 5s }
  - { at: 48s, crash: business-1, restartAfter: 5s }
  - { at: 64s, pause: follower, for: 5s }
  - { at: 76s, crash: follower, restartAfter: 5s }
  - { at: 92s, pause: leader, for: 5s }
  - { at: 104s, crash: leader, restartAfter: 5s }

thresholds:
  - lost == 0
