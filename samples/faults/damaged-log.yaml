# A bit flips in the log of one validator of five. The validator finds that, names the entry and does not start. The others lose nothing.
schema: aurigraph.sim/1
name: damaged-log
warmup: 1s
duration: 8s
drain: 20s
costs: skylake-2ghz
deployment:
  containers:
    - { role: validator, count: 5, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
workload: { accounts: { count: 1K }, stages: [{ rate: 200/s, for: rest }] }
faults:
  - { at: 3s, crash: validator-2, restartAfter: 500ms, disk: damaged }
thresholds:
  - lost == 0
  - health.restarts == 0
  - consensus.longestStandstillMs < 1s
