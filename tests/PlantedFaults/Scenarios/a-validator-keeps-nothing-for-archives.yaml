schema: aurigraph.sim/1
name: archive-outage
warmup: 0s
duration: 10s
drain: 60s
crypto: { scheme: none }
deployment:
  containers:
    - { role: validator, nodes: 3, cores: 2, memory: 2GB, disk: { size: 100GB } }
    - { role: business, cores: 2, memory: 1GB }
    - { role: slim, cores: 2, memory: 1GB, follow: full }
consensus: { retainedEntries: 4 }
storage: { dataSize: 1MB, writeBuffer: 1MB }
workload: { accounts: { count: 100 }, stages: [ { rate: 20/s, for: rest } ] }
simulation: { detail: sizes, closing: true }
safety: { liveness: on }
faults: [ { at: 1s, crash: slim-1, restartAfter: 8s } ]
