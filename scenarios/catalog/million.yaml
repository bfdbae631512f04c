# A projection: nobody has run this design at full speed. It has no margin, and no room for its archives; million-aws has both.
# It holds only for the workload below, which Option B's source leaves open. Followers send the committed stream on one thread each. There
# are four validators, so that even after a loss no follower has to send it to all five nodes.
schema: aurigraph.sim/1
name: million
description: A projected design for 1.0M transactions a second, 9 nodes, that survives the loss of any one container
warmup: 3s
duration: 10s
drain: 10s

deployment:
  containers:
    - { role: validator, count: 4, cores: 4, memory: 512MB }
    - { role: business, count: 3, cores: 49, memory: 1024MB }
    - { role: slim, count: 2, cores: 2, memory: 256MB, storage: { writeBuffer: 32MB } }

network:
  nic: 25Gbps
  default:
    latency: { value: 0.25ms, range: [0.1ms, 0.25ms], source: "guess: half of the round trips of 0.2 to 0.5 ms between idle servers in one hall" }
  window: 37MB

consensus: { electionTimeout: 120ms, heartbeat: 40ms, heartbeatJitter: 5ms, appendDelay: 10ms, dissemination: leader }
batching: { maxDelay: 10ms }
mempool: { maxBytes: 73MB }

workload:
  stages:
    - { rate: 0/s, for: 1s }
    - { rampTo: 1M/s, over: 1s }
    - { rate: 1M/s, for: rest }
  accounts: { count: 1M }
  transactionSize: 250B
  client: { protocol: grpc-batch, failover: true }

crypto: { scheme: ed25519, verify: ingress }
storage: { state: memory, checkpointInterval: 5s, nonces: ordered, writeBuffers: 1 }
costs: { base: unknown-disk, diskBandwidth: 8GB/s, diskSyncLatency: 100us }

thresholds:
  - lost == 0
  - committedTps >= 990K
  - finality.p95 < 200ms
