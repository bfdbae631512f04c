schema: aurigraph.sim/1
name: seed-58
seed: 58
warmup: 0s
duration: 1600ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 49, memory: 1024MB }
    - { role: business, count: 2, nodes: 1, cores: 2, memory: 512MB, storage: { writeBuffers: 3 } }
    - { role: slim, count: 2, nodes: 2, cores: 2, memory: 512MB, follow: headers }
network: { nic: 100Gbps }
consensus: { electionTimeout: 300ms, heartbeat: 75ms }
batching: { maxTransactions: 20, maxDelay: 20ms }
mempool: { maxTransactions: 200000000 }
observers: { dissemination: tree, fanOut: 2, maxDelay: 500ms }
storage: { nonces: any, cache: 1MB, writeBuffer: 32MB, compression: none }
workload:
  accounts: { count: 1000 }
  stages:
    - { rampTo: 800/s, over: 400ms }
    - { rate: 400/s, for: rest }
  transactionSize: 250B
  submitTo: business
  arrival: constant
  operations: { model: key-value, clients: 5, think: 50ms }
safety: { liveness: on }
faults:
  - { at: 17ms, duplicate: validator-1, share: 0.09, delay: 6ms, for: 37ms }
  - { at: 264ms, duplicate: slim-4, delay: 3ms, for: 1ms }
  - { at: 330ms, diskError: validator-1, requests: writes, for: 11ms }
  - { at: 397ms, diskError: validator-1, requests: writes, for: 1ms }
  - { at: 544ms, duplicate: business-container-1, delay: 5ms, for: 92ms }
  - { at: 590ms, duplicate: validator-1, delay: 3ms, for: 29ms }
  - { at: 720ms, diskError: validator-1, requests: writes, for: 7ms }
  - { at: 750ms, memory: business-container-2, take: 49MB, for: 5ms }
  - { at: 761ms, memory: validator-container-1, take: 37MB, for: 4ms }
  - { at: 863ms, duplicate: slim-3, share: 0.76, delay: 1ms, for: 30ms }
  - { at: 988ms, crash: validator-1, restartAfter: 9ms, disk: wiped }
  - { at: 1275ms, slow: validator-1, cpu: 0.07, for: 99ms }
  - { at: 1309ms, memory: validator-1, take: 1MB, for: 28ms }
  - { at: 1331ms, memory: validator-1, take: 30MB, for: 4ms }
  - { at: 1342ms, memory: slim-4, take: 44MB, for: 56ms }
  - { at: 1417ms, duplicate: validator-container-1, share: 0.35, delay: 1ms, for: 5ms }
  - { at: 1.42s, memory: validator-1, take: 132MB, for: 26ms }
  - { at: 1512ms, crash: business-container-1, restartAfter: 6ms, disk: torn }
