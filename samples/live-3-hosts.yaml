schema: aurigraph.sim/1
name: live-3-hosts
description: A validator and a business node on each of three hosts. Runs in simulation, and with `run --live --cluster` on three workers.
warmup: 10s
duration: 10s
drain: 10s
deployment:
  hosts:
    - { id: h1, cores: 2, memory: 4GB }
    - { id: h2, cores: 2, memory: 4GB }
    - { id: h3, cores: 2, memory: 4GB }
  containers:
    - { role: validator, host: h1, cores: 1, memory: 1GB }
    - { role: validator, host: h2, cores: 1, memory: 1GB }
    - { role: validator, host: h3, cores: 1, memory: 1GB }
    - { role: business, host: h1, cores: 1, memory: 1GB }
    - { role: business, host: h2, cores: 1, memory: 1GB }
    - { role: business, host: h3, cores: 1, memory: 1GB }
network: lan-10g
costs: skylake-2ghz
consensus: { electionTimeout: 500ms, heartbeat: 100ms }
batching: { maxDelay: 50ms }
storage: { cache: 32MB, writeBuffer: 16MB, dataSize: 16MB }
node: { threads: 64 }
workload:
  accounts: { count: 100K, skew: none }
  stages: [ { rate: 300/s, for: rest } ]
thresholds:
  - lost == 0
  - committedTps >= 280
