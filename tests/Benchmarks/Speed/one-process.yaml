# A short run for comparing the CPU time of two builds. Three validators share a process, and admit the load themselves.
schema: aurigraph.sim/1
name: one-process
warmup: 3s
duration: 3s
drain: 0s
deployment:
  containers: [ { role: validator, nodes: 3, cores: 2, memory: 2GB } ]
consensus: { electionTimeout: 1s, heartbeat: 200ms }
batching: { maxDelay: 15ms }
storage: { state: memory, checkpointInterval: 1s }
crypto: { scheme: none }
workload: { submitTo: validator, accounts: { count: 100K }, stages: [ { rate: 50K/s, for: rest } ] }
