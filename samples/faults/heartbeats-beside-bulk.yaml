# A body takes longer to send than the election timeout lasts. Heartbeats have their own connections and pass it, so no needless election starts.
schema: aurigraph.sim/1
name: heartbeats-beside-bulk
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
  - consensus.elections <= 2
