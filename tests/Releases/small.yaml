schema: aurigraph.sim/1
name: small
warmup: 200ms
duration: 1s
drain: 1s
deployment:
  containers:
    - { role: validator, count: 3, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
batching: { maxDelay: 10ms }
workload: { stages: [ { rate: 500/s, for: rest } ] }
