schema: aurigraph.sim/1
name: failing
warmup: 200ms
duration: 1s
drain: 10s
safety: { liveness: on }
deployment:
  containers:
    - { role: validator, count: 3, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
workload: { stages: [ { rate: 50/s, for: rest } ] }
faults:
  - { at: 600ms, crash: validator-1 }
  - { at: 600ms, crash: validator-2 }
