# The data folders have an older protocol version, and the nodes start one after the other with this release. Once the last of them runs,
# the network moves on to the newest version and takes transactions. It keeps that version through a later restart.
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
simulation: { detail: full, storedProtocol: 4 }
workload: { accounts: { count: 1K }, stages: [{ rate: 200/s, for: rest }] }
safety: { liveness: on }
faults:
  - { at: 0s, crash: validator-3 }
  - { at: 0s, crash: slim-1 }
  - { at: 2s, restart: validator-3 }
  - { at: 3s, restart: slim-1 }
  - { at: 5s, crash: business-1, restartAfter: 300ms }
thresholds:
  - lost == 0
