# The nodes restart one after the other with the newest protocol version. Once all of them speak it, the network moves on to it.
schema: aurigraph.sim/1
name: rolling-upgrade
warmup: 1s
duration: 7s
drain: 20s
deployment:
  containers:
    - { role: validator, count: 3, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
    - { role: slim, cores: 2, memory: 1GB }
network: { default: { latency: 250us } }
costs: skylake-2ghz
simulation: { detail: full }
live: { protocolVersion: 4 }
workload: { accounts: { count: 1K }, stages: [{ rate: 200/s, for: rest }] }
safety: { liveness: on }
faults:
  - { at: 2s, crash: validator-1, restartAfter: 300ms, upgrade: true }
  - { at: 3s, crash: validator-2, restartAfter: 300ms, upgrade: true }
  - { at: 4s, crash: validator-3, restartAfter: 300ms, upgrade: true }
  - { at: 5s, crash: business-1, restartAfter: 300ms, upgrade: true }
  - { at: 6s, crash: slim-1, restartAfter: 300ms, upgrade: true }
thresholds:
  - lost == 0
  - health.restarts == 5
