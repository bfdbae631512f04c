schema: aurigraph.sim/1
name: older-leader
warmup: 0s
duration: 2s
drain: 20s
deployment:
  containers:
    - { role: validator, count: 3, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
    - { role: slim, cores: 1, memory: 1GB, follow: none }
workload: { accounts: { count: 100 }, stages: [{ rate: 100/s, for: rest }] }
live: { protocolVersion: 5 }
safety: { liveness: on }
simulation: { detail: full }
