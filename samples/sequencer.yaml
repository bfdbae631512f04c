# What does agreement cost? docs/internals/extending.md compares this run with one that agrees.
schema: aurigraph.sim/1
name: sequencer
description: Five validators on three continents, of which the first orders alone, without agreement
warmup: 2s
duration: 4s
drain: 4s

deployment:
  containers:
    - { role: validator, count: 2, cores: 2, memory: 1GB, region: eu-central }
    - { role: validator, count: 2, cores: 2, memory: 1GB, region: us-east }
    - { role: validator, count: 1, cores: 2, memory: 1GB, region: ap-northeast }
    - { role: business,  count: 2, cores: 2, memory: 1GB, region: eu-central }
network: wan-3-regions
costs: skylake-2ghz

consensus:
  protocol: sequencer

workload:
  stages:
    - { rate: 2K/s, for: rest }

thresholds:
  - lost == 0
