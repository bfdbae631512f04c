# Heartbeats wait behind bulk traffic if large messages are not sent in chunks, so validators start needless elections. Compare `--set network.chunk=64KB`.
schema: aurigraph.sim/1
name: starved-heartbeats
warmup: 1s
duration: 10s
drain: 20s
deployment:
  containers:
    - { role: validator, count: 5, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
network: { nic: 20Mbps, default: { latency: 250us }, chunk: 4MB, window: 16MB }
costs: skylake-2ghz
consensus: { electionTimeout: 150ms, preVote: false, dissemination: leader }
batching: { maxTransactions: 10K, maxDelay: 1s }
workload: { accounts: { count: 1K }, transactionSize: 2KB, stages: [{ rate: 200/s, for: rest }] }
faults:
  - { at: 8s, transfer: validator-1 }
thresholds:
  - lost == 0
  - consensus.elections > 3
