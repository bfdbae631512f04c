# All validators of one region crash together. The other region still has a quorum.
schema: aurigraph.sim/1
name: region
warmup: 1s
duration: 8s
drain: 20s
deployment:
  containers:
    - { role: validator, count: 3, cores: 2, memory: 1GB, region: eu-central }
    - { role: business, cores: 2, memory: 1GB, region: eu-central }
    - { role: validator, count: 2, cores: 2, memory: 1GB, region: eu-west }
network: { default: { latency: 1ms } }
costs: skylake-2ghz
workload: { accounts: { count: 1K }, stages: [{ rate: 200/s, for: rest }] }
faults:
  - { at: 3s, crash: eu-west, restartAfter: 2s }
thresholds:
  - lost == 0
  - health.restarts == 2
  - consensus.longestStandstillMs < 1s
