# The date of a slim node is 31 days ahead for two seconds, and it restarts with the right date. It starts at once, and its archive
# keeps everything, although the retention is 30 days.
schema: aurigraph.sim/1
name: wrong-date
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
storage: { retention: 30d }
workload: { accounts: { count: 1K }, stages: [{ rate: 200/s, for: rest }] }
safety: { liveness: on }
faults:
  - { at: 2s, clock: slim-1, ahead: 31d, for: 2s }
  - { at: 3s, crash: slim-1, restartAfter: 100ms }
  - { at: 5s, crash: slim-1, restartAfter: 100ms }
thresholds:
  - lost == 0
  - health.restarts == 2
