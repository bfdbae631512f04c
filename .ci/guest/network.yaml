# Emulation is some twenty times slower than the machine, so the load is tiny and the timers are long.
schema: aurigraph.sim/1
name: guest
warmup: 20s
duration: 20s
drain: 60s
deployment:
  hosts: [ { id: a, cores: 2, memory: 4GB, address: 127.0.0.2 } ]
  containers:
    - { role: validator, cores: 0.7, memory: 256MB, host: a }
    - { role: business, cores: 0.7, memory: 256MB, host: a }
consensus: { electionTimeout: 10s, heartbeat: 1s }
batching: { maxDelay: 200ms }
crypto: { scheme: none }
storage: { cache: 8MB, writeBuffer: 4MB, dataSize: 1MB }
workload:
  accounts: { count: 1K, skew: none }
  stages: [ { rate: 5/s, for: rest } ]
thresholds: [ lost == 0, committedTps >= 2/s ]
