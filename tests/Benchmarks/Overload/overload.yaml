# The network of overload.sh, for two cores. Its quotas add up to 1.2 cores, which leaves the load driver room.
schema: aurigraph.sim/1
name: overload
warmup: 15s
duration: 60s
drain: 10s
deployment:
  containers:
    - { role: validator, count: 3, cores: 0.25, memory: 1GB }
    - { role: business, cores: 0.45, memory: 1GB }
network: { nic: 25Gbps, default: { latency: 30us } }
consensus: { electionTimeout: 1s, heartbeat: 100ms, dissemination: leader }
batching: { maxDelay: 15ms }
storage: { state: disk, cache: 256MB }
crypto: { scheme: none }
workload: { transactionSize: 250B, accounts: { count: 1M }, stages: [ { rate: 1K/s, for: rest } ] }
thresholds:
  - lost == 0
  - consensus.elections == 0
