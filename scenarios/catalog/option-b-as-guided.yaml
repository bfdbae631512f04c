# Option B with the guide's memory budget for validator containers: fixed memory uses all of the 384 MB.
schema: aurigraph.sim/1
name: option-b-as-guided
description: Option B with the memory budget of its own guide, which leaves nothing for the load
warmup: 2s
duration: 30s
drain: 10s

deployment: option-b-as-guided
network: lan-10g

consensus:
  quorum: { value: majority, among: [majority, supermajority], source: "the white paper has two thirds, the code a majority" }
  electionTimeout: { value: 120ms, range: [100ms, 150ms], source: "the source has 120ms, and draws from 100 to 200ms" }  # each timeout is drawn from [t, 2t)
  heartbeat: 40ms
  heartbeatJitter: 5ms
  maxAppendEntries: 1000
  appendDelay: { value: 10ms, range: [10ms, 50ms], source: "the source has a commit window of 10ms and a wait of 50ms to fill appends" }

batching:
  maxTransactions: 100K
  maxDelay: 10ms

workload:
  stages:
    - { rate: 100K/s, for: 10s }
    - { rampTo: 1M/s, over: 10s }
    - { rate: 1M/s, for: rest }
  accounts: { count: { value: 1M, range: [100K, 100M], source: "guess: the source names no number of accounts" } }
  transactionSize: { value: 250B, range: [250B, 768B], source: "the source has 250, 348, 500 and 512 to 768 bytes" }

runtime:
  base: { value: 100MB, range: [80MB, 120MB], source: "guess: stated for validators of option B alone, 120MB" }

crypto:
  scheme: { value: ed25519, among: [ed25519, ml-dsa-65, ml-dsa-87], source: "guess: the white paper has Dilithium at level 5, a running system reported level 3, the code checks nothing" }
  verify: { value: ingress, among: [ingress, every-validator], source: "guess: the source does not say whether validators check again" }

storage:
  state: disk  # the source document keeps accounts in LevelDB, with a cache
  accountSize: { value: 125B, range: [64B, 500B], source: "guess: the source has no size of an account" }

costs: skylake-2ghz-ssd  # the production host of the owners has this kind of processor

thresholds:
  - lost == 0
