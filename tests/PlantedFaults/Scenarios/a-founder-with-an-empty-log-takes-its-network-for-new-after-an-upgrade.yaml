schema: aurigraph.sim/1
name: founder-with-an-empty-log
warmup: 0s
duration: 3s
drain: 60s
deployment:
  containers:
    - { role: validator, count: 3, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
    - { role: slim, cores: 2, memory: 1GB }
consensus: { electionTimeout: 300ms, heartbeat: 50ms }
workload: { accounts: { count: 100 }, stages: [ { rate: 20/s, for: rest } ] }
simulation: { detail: full, storedProtocol: 5, closing: true }
safety: { liveness: on }
faults:
  - { at: 0s, crash: slim-1 }
  - { at: 30ms, crash: validator-3, restartAfter: 1ms }
  - { at: 2500ms, restart: slim-1 }
