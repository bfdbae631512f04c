# A validator stops because its syncs fail, and starts again. What it could not sync is still in the page cache, but would never reach
# the disk. So the validator writes it again, and a later power cut loses nothing.
schema: aurigraph.sim/1
name: failed-sync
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
  - { at: 3s, diskError: validator-1, requests: syncs, for: 1s }
  - { at: 5s, crash: validator-1, disk: unsynced, restartAfter: 100ms }
thresholds:
  - lost == 0
  - health.restarts == 2
