# liveness: 10s after the end of the load, there is no leader; 1 transaction is neither final nor rejected
# Repeat it with: aurigraph-sim run FILE
capsule: { version: "0.6.0", breaks: liveness, digest: "763b2698cff1cf61" }
schema: aurigraph.sim/1
name: failing
warmup: 1ms
duration: 1s
drain: 10s
safety: { liveness: on }
deployment: { containers: [{ role: validator, cores: 2, memory: 1GB }, { role: business, cores: 2, memory: 1GB }] }
workload: { stages: [{ rate: 2/s, for: rest }] }
faults:
  - { at: 600ms, crash: validator-1 }
seed: 42
