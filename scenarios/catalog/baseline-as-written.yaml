# The baseline with a separate store for every node and the stated sizes: three caches of 512 MB in a container of 512 MB.
schema: aurigraph.sim/1
name: baseline-as-written
description: The baseline with every memory setting as stated, which does not fit
warmup: 2s
duration: 30s
drain: 10s

deployment: baseline-as-written
network: lan-10g

consensus:
  quorum: { value: majority, among: [majority, supermajority], source: "the white paper has two thirds, the code a majority" }
  electionTimeout: { min: 150ms, max: 300ms }
  heartbeat: 50ms

batching:
  maxTransactions: 50K
  maxDelay: { value: 10ms, range: [5ms, 50ms], source: "guess: not stated for this option; 10ms in option B, 5ms in option C, 50ms in the code" }

workload:
  stages:
    - { rate: 100K/s, for: 10s }
    - { rampTo: 776K/s, over: 10s }
    - { rate: 776K/s, for: rest }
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
