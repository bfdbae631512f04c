# The power of the whole network fails in the middle of a write. All nodes start again, with every transfer that they acknowledged.
schema: aurigraph.sim/1
name: power-cut
warmup: 1s
duration: 6s
drain: 20s
deployment:
  containers:
    - { role: validator, count: 3, cores: 2, memory: 1GB, region: hall }
    - { role: business, cores: 2, memory: 1GB, region: hall }
    - { role: slim, cores: 2, memory: 1GB, region: hall }
network: { default: { latency: 250us } }
costs: skylake-2ghz
simulation: { detail: full, segmentSize: 64KB }
workload: { accounts: { count: 1K }, stages: [{ rate: 200/s, for: rest }] }
safety: { liveness: on }
faults:
  - { at: 4s, crash: hall, disk: unsynced, restartAfter: 500ms }
thresholds:
  - lost == 0
  - health.restarts == 5
