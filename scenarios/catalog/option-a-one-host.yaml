# option-a.yaml on the machine in the source document: all containers share 16 cores, one disk and one bridge. Load and settings are the same.
schema: aurigraph.sim/1
name: option-a-one-host
description: Option A, 36 nodes, on one host of 16 cores, under the load claimed for the baseline
warmup: 2s
duration: 30s
drain: 10s

deployment: option-a-one-host
network: docker-bridge

consensus:
  quorum: { value: majority, among: [majority, supermajority], source: "the white paper has two thirds, the code a majority" }
  electionTimeout:
    min: { value: 150ms, range: [100ms, 150ms], source: "guess: not stated for this option; 150ms in the baseline, 100ms in option B" }
    max: { value: 300ms, range: [200ms, 300ms], source: "guess: not stated for this option; 300ms in the baseline, 200ms in option B" }
  heartbeat: { value: 50ms, range: [40ms, 50ms], source: "guess: not stated for this option; 50ms in the baseline, 40ms in option B" }

batching:
  maxTransactions: { value: 50K, range: [50K, 100K], source: "guess: not stated for this option; 50K in the baseline, 100K in option B" }
  maxDelay: { value: 10ms, range: [5ms, 50ms], source: "guess: not stated for this option; 10ms in option B, 5ms in option C, 50ms in the code" }

workload:
  stages:
    - { rate: 100K/s, for: 10s }
    - { rampTo: 776K/s, over: 10s }
    - { rate: 776K/s, for: rest }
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
