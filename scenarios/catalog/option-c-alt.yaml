# Option C of the optimization guide: fewer validators, more slim nodes and less memory than option-c. Timing and load are the same.
schema: aurigraph.sim/1
name: option-c-alt
description: Option C in the size of the optimization guide, 68 nodes, under its planned 1.2M transactions a second
warmup: 2s
duration: 30s
drain: 10s

deployment: option-c-alt
network: lan-10g

consensus:
  quorum: { value: majority, among: [majority, supermajority], source: "the white paper has two thirds, the code a majority" }
  electionTimeout: { value: 100ms, range: [100ms, 150ms], source: "guess: not stated for this option; its consensus time-out is 100ms" }  # each timeout is drawn from [t, 2t)
  heartbeat: 30ms
  appendDelay: { value: 5ms, range: [5ms, 50ms], source: "the source has a commit window of 5ms, and for option B a wait of 50ms to fill appends" }

batching:
  maxTransactions: 150K
  maxDelay: 5ms

workload:
  stages:
    - { rate: 100K/s, for: 10s }
    - { rampTo: 1.2M/s, over: 10s }
    - { rate: 1.2M/s, for: rest }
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
