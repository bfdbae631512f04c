schema: aurigraph.sim/1
name: seed-10502954
seed: 10502954
warmup: 0s
duration: 5000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 4, nodes: 1, cores: 2, memory: 768MB, storage: { writeBuffer: 1MB } }
    - { role: business, count: 2, nodes: 1, cores: 1, memory: 512MB, disk: { size: 239MB } }
    - { role: slim, count: 1, nodes: 1, cores: 2, memory: 256MB, disk: { size: 408MB } }
network: { nic: 10Gbps, local: { bandwidth: unlimited }, window: 130MB }
consensus:
  electionTimeout: 300ms
  preVote: false
  checkQuorum: false
  heartbeat: 75ms
  dissemination: leader
  maxInflightAppends: 2
  retainedEntries: 10
batching: { maxTransactions: 100000, maxDelay: 50ms }
mempool: { maxBytes: 73MB }
storage: { state: memory, checkpointInterval: 30s, nonces: ordered, cache: 1MB, writeBuffer: 32MB }
workload:
  accounts: { count: 10000, skew: { zipf: 2 } }
  stages:
    - { rate: 200/s, for: rest }
  transactionSize: 100000B
  submitTo: business
  mix:
    - { name: kind-1, share: 0.5, size: 100000B, cpu: 100us, reads: 0, records: { reads: 0, changes: 1, creates: 1, size: 1B }, writes: 2 }
    - { name: kind-2, share: 0.5, size: 100000B, cpu: 200us, reads: 1, records: { reads: 0, changes: 1, creates: 1, size: 300B }, writes: 0 }
  records: { existing: 10 }
node: { applyParallelism: 3 }
safety: { liveness: on }
simulation: { closing: true }
faults:
  - { at: 458ms, join: validator-4 }
  - { at: 542ms, stall: slim-1, for: 3500ms }
  - { at: 531ms, transfer: validator-2 }
  - { at: 599ms, transfer: validator-2 }
  - { at: 896ms, crash: validator-2, restartAfter: 47ms, disk: damaged }
  - { at: 962ms, link: { from: business-1, to: slim-1 }, latency: 24.5ms, loss: 0.35, bandwidth: 710Kbps, for: 13ms }
  - { at: 1085ms, transfer: validator-4 }
  - { at: 1165ms, transfer: validator-3 }
  - { at: 1311ms, transfer: validator-4 }
  - { at: 1359ms, link: { from: business-2, to: validator-4 }, loss: 0.93, oneWay: true, for: 101ms }
  - { at: 1.7s, link: { from: business-2, to: validator-3 }, loss: 0.71, for: 24ms }
  - { at: 1718ms, crash: slim-1, restartAfter: 4ms, disk: torn }
  - { at: 2048ms, transfer: validator-3 }
  - { at: 2057ms, link: { from: business-2, to: slim-1 }, latency: 2.8ms, loss: 0.43, for: 26ms }
  - { at: 2.46s, transfer: validator-3 }
  - { at: 2557ms, crash: slim-1, restartAfter: 85ms, disk: unsynced }
  - { at: 2751ms, link: { from: business-2, to: validator-4 }, loss: 0.58, for: 22ms }
  - { at: 2766ms, crash: business-container-2, restartAfter: 87ms, disk: kept }
  - { at: 2917ms, clock: business-2, jump: 110ms, for: 23ms }
  - { at: 3025ms, transfer: validator-2 }
  - { at: 3027ms, link: { from: business-2, to: business-1 }, loss: 0.76, bandwidth: 46850Kbps, for: 32ms }
  - { at: 3108ms, transfer: validator-4 }
  - { at: 3643ms, crash: business-1, restartAfter: 4ms, disk: damaged }
  - { at: 3754ms, transfer: validator-3 }
  - { at: 3934ms, transfer: validator-1 }
  - { at: 4031ms, crash: slim-container-1, restartAfter: 17ms, disk: torn }
  - { at: 4678ms, crash: slim-1, restartAfter: 5ms, disk: damaged }
  - { at: 4728ms, transfer: validator-2 }
