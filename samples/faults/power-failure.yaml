# The power of all validators fails. Without syncs, acknowledged transactions are lost, and the run says so (exit code 4).
schema: aurigraph.sim/1
name: power-failure
warmup: 1s
duration: 8s
drain: 20s
deployment:
  containers:
    - { role: validator, count: 5, cores: 2, memory: 1GB, region: hall }
    - { role: business, cores: 2, memory: 1GB, region: hall }
network: { default: { latency: 250us } }
costs: skylake-2ghz
storage: { sync: none }
workload: { accounts: { count: 1K }, stages: [{ rate: 200/s, for: rest }] }
faults:
  - { at: 5s, crash: hall, restartAfter: 500ms, disk: unsynced }
thresholds:
  - lost > 0
