# Validator 3 is cut off for two seconds. When it returns with an old log, the leader crashes. Validator 3 must not become leader.
schema: aurigraph.sim/1
name: stale-candidate
warmup: 1s
duration: 9s
deployment:
  containers:
    - { role: validator, count: 3, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
network: lan-1g
costs: skylake-2ghz
consensus: { preVote: false }   # otherwise validator 3 would not even ask for votes
workload:
  stages: [ { rate: 200/s, for: rest } ]
faults:
  - { at: 3s, isolate: validator-3, for: 2s }
  - { at: 5s, crash: leader, restartAfter: 2s }
thresholds:
  - lost == 0
