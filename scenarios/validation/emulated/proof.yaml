# Half a core checks all signatures. The design fits two cores at full speed, so every slowdown should give the same throughput.
# ECDSA is checked one signature at a time, so its cost does not depend on how many wait.
schema: aurigraph.sim/1
name: proof
warmup: 4s
duration: 8s
drain: 0s
deployment: { containers: [ { role: validator, cores: 1, memory: 1GB }, { role: business, cores: 0.5, memory: 1GB } ] }
consensus: { electionTimeout: 500ms, heartbeat: 100ms }
batching: { maxDelay: 20ms }
mempool: { maxTransactions: 600 }
crypto: { scheme: ecdsa-p256 }
storage: { state: memory, nonces: any }
costs: costs.yaml
workload: { accounts: { count: 1K }, stages: [ { rate: 15K/s, for: rest } ] }
