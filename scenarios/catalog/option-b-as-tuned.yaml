# Option B with the settings of its source document that option-b leaves out. The document does not say where the limit of 50,000 in flight applies. Here it
# applies to each of the 16 business nodes, so 800,000 are possible. At the leader, Little's law would allow only 417K per second with 120 ms.
schema: aurigraph.sim/1
name: option-b-as-tuned
description: Option B, 51 nodes, with the in-flight cap, message batching and compression of its source
warmup: 2s
duration: 30s
drain: 10s

deployment: option-b
network:
  nic: 10Gbps
  messageBatching: { maxDelay: 5ms, maxMessages: 100 }
  compression:
    codec: snappy
    above: 1024B
    ratio: { value: 0.6, range: [0.5, 0.8], source: "guess: signatures, a fifth of the bytes, do not compress" }

consensus:
  quorum: { value: majority, among: [majority, supermajority], source: "the white paper has two thirds, the code a majority" }
  electionTimeout: { value: 120ms, range: [100ms, 150ms], source: "the source has 120ms, and draws from 100 to 200ms" }  # each timeout is drawn from [t, 2t)
  heartbeat: 40ms
  heartbeatJitter: 5ms
  maxAppendEntries: 1000
  appendDelay: { value: 50ms, range: [10ms, 50ms], source: "the source has a commit window of 10ms and a wait of 50ms to fill appends" }

batching:
  maxTransactions: 100K
  maxDelay: 10ms

mempool:
  maxInFlight: 50K
  inFlightScope: { value: node, among: [node, leader], source: "the source does not say where its cap counts" }

workload:
  stages:
    - { rate: 100K/s, for: 10s }
    - { rampTo: 1M/s, over: 10s }
    - { rate: 1M/s, for: rest }
  accounts: { count: { value: 1M, range: [100K, 100M], source: "guess: the source names no number of accounts" } }
  transactionSize: { value: 250B, range: [250B, 768B], source: "the source has 250, 348, 500 and 512 to 768 bytes" }

crypto:
  scheme: { value: ed25519, among: [ed25519, ml-dsa-65, ml-dsa-87], source: "guess: the white paper has Dilithium at level 5, a running system reported level 3, the code checks nothing" }
  verify: { value: ingress, among: [ingress, every-validator], source: "guess: the source does not say whether validators check again" }

storage:
  state: disk  # the source document keeps accounts in LevelDB, with a cache
  accountSize: { value: 125B, range: [64B, 500B], source: "guess: the source has no size of an account" }

costs: skylake-2ghz-ssd  # the production host of the owners has this kind of processor

thresholds:
  - lost == 0
