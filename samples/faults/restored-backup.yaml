# All nodes are restored from backups that were copied without a sync, and the power fails soon after they have started.
schema: aurigraph.sim/1
name: restored-backup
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
  - { at: 3s, crash: hall, disk: restored, restartAfter: 500ms }
  - { at: 3600ms, crash: hall, disk: unsynced, restartAfter: 500ms }
thresholds:
  - lost == 0
  - health.restarts == 10
