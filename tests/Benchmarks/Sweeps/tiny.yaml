schema: aurigraph.sim/1
name: tiny
warmup: 400ms
duration: 600ms
drain: 1s
network: lan-10g
deployment:
  containers:
    - { role: validator, count: 3, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
workload:
  stages: [ { rate: 1K/s, for: rest } ]
