schema: aurigraph.sim/1
name: seed-116050
seed: 116050
warmup: 0s
duration: 3000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 3, cores: 2, memory: 256MB }
    - { role: business, count: 2, nodes: 1, cores: 2, memory: 512MB, storage: { writeBuffers: 3 }, node: { threads: 64 } }
    - { role: slim, count: 1, nodes: 2, cores: 4, memory: 1024MB, node: { threads: 64 } }
  onMemoryLimit: reject
network: { nic: 1Gbps, window: 130MB }
consensus: { electionTimeout: 120ms, leaseReads: true, quorum: supermajority, heartbeat: 30ms, retainedEntries: 1 }
batching: { maxTransactions: 100, maxDelay: 1ms }
mempool: { maxBytes: 73MB }
storage: { state: memory, checkpointInterval: 200ms, nonces: ordered, cache: 1MB, writeBuffer: 16MB, dataSize: 1MB }
workload:
  accounts: { count: 1000 }
  stages:
    - { rate: 62/s, for: rest }
  transactionSize: 4000000B
  submitTo: validator
  mix:
    - { name: kind-1, share: 1, size: 4000000B, cpu: 200us, reads: 1, records: { reads: 0, changes: 2, creates: 0, size: 1B }, writes: 3, hot: { accounts: 1, share: 0.7 } }
  records: { existing: 1 }
node: { threads: 1, applyParallelism: 8 }
safety: { liveness: on }
simulation: { closing: true }
faults:
  - { at: 546ms, stall: validator-2, for: 2100ms }
  - { at: 151ms, reset: { from: business-2, to: validator-2 } }
  - { at: 204ms, isolate: validator-5, direction: outbound, for: 56ms }
  - { at: 349ms, pause: validator-5, for: 279ms }
  - { at: 401ms, reset: { from: validator-2, to: validator-5 } }
  - { at: 429ms, transfer: validator-2 }
  - { at: 582ms, transfer: validator-6 }
  - { at: 711ms, link: { from: business-2, to: validator-5 }, latency: 15.1ms, loss: 0.94, bandwidth: 360Kbps, for: 18ms }
  - { at: 744ms, reset: { from: slim-2, to: validator-7 } }
  - { at: 808ms, isolate: slim-container-1, direction: outbound, for: 12ms }
  - { at: 992ms, transfer: validator-5 }
  - { at: 1022ms, link: { from: validator-2, to: validator-6 }, loss: 0.48, bandwidth: 230Kbps, for: 55ms }
  - { at: 1068ms, link: { from: validator-5, to: business-1 }, latency: 16ms, bandwidth: 9960Kbps, for: 247ms }
  - { at: 1504ms, pause: validator-2, for: 873ms }
  - { at: 1519ms, isolate: validator-2, direction: outbound, for: 66ms }
  - { at: 1549ms, transfer: validator-1 }
  - { at: 1769ms, duplicate: business-container-1, delay: 480ms, for: 30ms }
  - { at: 1993ms, transfer: validator-3 }
  - { at: 2339ms, transfer: validator-9 }
  - { at: 2586ms, link: { from: validator-6, to: business-2 }, latency: 4.4ms, loss: 0.24, for: 26ms }
  - { at: 2876ms, pause: validator-6, for: 1ms }
  - { at: 2933ms, transfer: validator-5 }
