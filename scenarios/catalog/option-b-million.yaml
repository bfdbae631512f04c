# Ten of Option B's fourteen containers, each with one node and its own cores, memory, disk and NIC, at Option B's planned load.
# It has only two archives, because a follower's NIC would be full with more streams once another validator is lost.
# The guessed SATA disks leave little room for nodes that must catch up; see docs/options.md.
schema: aurigraph.sim/1
name: option-b-million
description: 1.0M signed transactions a second on Option B's own hardware with 10 nodes
warmup: 3s
duration: 10s
drain: 3s

deployment:
  containers:
    - { role: validator, count: 4, cores: 12, memory: 384MB }
    - { role: business, count: 4, cores: 11, memory: 320MB }
    - { role: slim, count: 2, cores: 6, memory: 256MB, storage: { writeBuffer: 32MB } }

network: { base: lan-10g, window: 16MB }
consensus: { electionTimeout: 120ms, heartbeat: 40ms, heartbeatJitter: 5ms, appendDelay: 10ms }
batching: { maxTransactions: 100K, maxDelay: 10ms }

workload:
  stages:
    - { rate: 0/s, for: 1s }
    - { rampTo: 1M/s, over: 1s }
    - { rate: 1M/s, for: rest }
  accounts: { count: 1M }
  transactionSize: 250B
  client: { protocol: grpc-batch, failover: true }

crypto: { scheme: ed25519, verify: ingress }
storage: { state: memory, accountSize: 125B, checkpointInterval: 5s, writeBuffers: 1 }
costs: skylake-2ghz-ssd

thresholds:
  - lost == 0
  - committedTps >= 990K
  - finality.p95 < 200ms
