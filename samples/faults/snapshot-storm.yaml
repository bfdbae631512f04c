# Two validators are cut off for so long that the log no longer reaches back to them. Both need a snapshot at the same time, and finality hardly notices.
schema: aurigraph.sim/1
name: snapshot-storm
warmup: 1s
duration: 8s
drain: 60s
costs: skylake-2ghz
deployment:
  containers:
    - { role: validator, count: 5, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
consensus: { retainedEntries: 50 }
storage: { dataSize: 50MB }
workload: { accounts: { count: 1K }, stages: [{ rate: 200/s, for: rest }] }
faults:
  - { at: 2s, partition: [[validator-1, validator-2], [rest]], for: 4s }
thresholds:
  - lost == 0
  - finality.p99 < 500ms
  - consensus.longestStandstillMs < 1s
