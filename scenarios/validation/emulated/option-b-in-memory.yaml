# Option B with its balances in memory and one node in each container. The cores of the business nodes limit it.
schema: aurigraph.sim/1
name: option-b-in-memory
warmup: 3s
duration: 1m
drain: 10s
deployment:
  name: option-b
  process: container
  containers:
    - { role: validator, count: 4, cores: 12, memory: 384MB, storage: { writeBuffers: 1 } }
    - { role: business, count: 4, cores: 11, memory: 320MB, storage: { writeBuffers: 1 } }
    - { role: slim, count: 3, cores: 6, memory: 256MB, storage: { writeBuffer: 32MB, writeBuffers: 1 } }
    - { role: slim, count: 3, cores: 6, memory: 256MB, storage: { writeBuffer: 32MB, writeBuffers: 1 } }
network: lan-10g
consensus:
  quorum: majority
  electionTimeout: 120ms
  heartbeat: 40ms
  heartbeatJitter: 5ms
  maxAppendEntries: 1000
  appendDelay: 0ms
  dissemination: leader
batching: { maxTransactions: 100K, maxDelay: 10ms }
workload:
  stages:
    - { rate: 0/s, for: 1s }
    - { rampTo: 490000/s, over: 1s }
    - { rate: 490000/s, for: rest }
  accounts: { count: 1M }
  transactionSize: 250B
crypto: { scheme: ed25519, verify: ingress }
storage: { state: memory, accountSize: 125B, checkpointInterval: 5s }
costs: costs.yaml
thresholds:
  - lost == 0
  - committedTps >= 484828
  - finality.p95 < 200ms
