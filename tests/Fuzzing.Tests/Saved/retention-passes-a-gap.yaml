# A retention passes the gap that a snapshot has left in an archive, before the archive has filled it.
schema: aurigraph.sim/1
name: retention-passes-a-gap
seed: 700290
warmup: 0s
duration: 636ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 3, cores: 128, memory: 19968MB, host: host-0 }
    - { role: business, count: 3, cores: 0.5, memory: 512MB, storage: { writeBuffer: 32MB } }
    - { role: slim, count: 3, cores: 2, memory: 256MB, storage: { writeBuffer: 1MB } }
  hosts:
    - { id: host-0, cores: 128, memory: 59904MB }
consensus: { electionTimeout: { min: 300ms, max: 600ms }, maxInflightAppends: 8, retainedEntries: 1 }
storage: { nonces: any, cache: 64MB, writeBuffer: 4096MB, mergeThreads: 3, accountSize: 160B, retention: 200ms }
workload:
  accounts: { count: 1 }
  stages:
    - { rate: 50/s, for: rest }
  transactionSize: 32B
  imbalance: { zipf: 1 }
  arrival: constant
  operations: { model: register, think: 50ms }
simulation: { detail: full, segmentSize: 1160B, damagedBodies: 0.2, constants: [checkpointEntries=7] }
safety: { liveness: on }
faults:
  - { at: 344ms, diskError: validator-3, for: 31ms }
