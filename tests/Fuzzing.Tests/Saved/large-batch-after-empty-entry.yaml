schema: aurigraph.sim/1
name: seed-304191
seed: 304191
warmup: 0s
duration: 5000ms
drain: 260000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2.5, memory: 16000MB, node: { threads: 64 }, host: host-0 }
    - { role: business, count: 1, nodes: 2, cores: 2, memory: 256MB, host: host-1 }
  quotaPeriod: 10ms
  hosts:
    - { id: host-0, cores: 8, memory: 48000MB }
    - { id: host-1, cores: 2, memory: 256MB, nic: 1Gbps, disk: { readIops: 1M/s } }
network: { nic: 25Gbps, local: { latency: 1ms }, window: 1250MB }
consensus: { electionTimeout: 1000ms, checkQuorum: false, heartbeat: 333ms, maxInflightAppends: 1 }
batching: { maxTransactions: 20, maxDelay: 1ms }
crypto: { scheme: ml-dsa-44 }
mempool: { maxBytes: 5GB }
storage: { state: memory, nonces: any, cache: 32MB, writeBuffer: 16MB, writeBuffers: 4, dataSize: 1MB }
workload:
  accounts: { count: 1000 }
  stages:
    - { rate: 200/s, for: rest }
  transactionSize: 500000B
  submitTo: business
safety: { liveness: on }
faults:
  - { at: 283ms, isolate: validator-3, direction: outbound, for: 26ms }
  - { at: 594ms, stall: business-1, for: 22ms }
  - { at: 794ms, duplicate: business-container-1, share: 0.43, delay: 26ms, for: 23ms }
  - { at: 801ms, transfer: validator-3 }
  - { at: 976ms, transfer: validator-1 }
  - { at: 1204ms, stall: business-container-1, for: 32ms }
  - { at: 1311ms, transfer: validator-3 }
  - { at: 1313ms, transfer: validator-2 }
  - { at: 1465ms, transfer: validator-2 }
  - { at: 1.64s, isolate: business-1, direction: both, for: 1722ms }
  - { at: 1698ms, transfer: validator-2 }
  - { at: 1881ms, transfer: validator-3 }
  - { at: 1984ms, duplicate: business-container-1, share: 0.19, delay: 134ms, for: 717ms }
  - { at: 2319ms, isolate: business-1, direction: inbound, for: 584ms }
  - { at: 2467ms, transfer: validator-3 }
  - { at: 2543ms, transfer: validator-3 }
  - { at: 2559ms, transfer: validator-1 }
  - { at: 2655ms, transfer: validator-3 }
  - { at: 2803ms, transfer: validator-1 }
  - { at: 2885ms, transfer: validator-2 }
  - { at: 3116ms, stall: validator-3, for: 778ms }
  - { at: 3207ms, duplicate: validator-3, delay: 1333ms, for: 1263ms }
  - { at: 3301ms, transfer: validator-3 }
  - { at: 3447ms, stall: business-2, for: 158ms }
  - { at: 3572ms, stall: business-1, for: 349ms }
  - { at: 3943ms, transfer: validator-2 }
  - { at: 3961ms, transfer: validator-1 }
  - { at: 4122ms, transfer: validator-1 }
  - { at: 4687ms, transfer: validator-1 }
  - { at: 4785ms, transfer: validator-3 }
  - { at: 4805ms, isolate: business-1, direction: inbound, for: 47ms }
  - { at: 4.86s, transfer: validator-2 }
