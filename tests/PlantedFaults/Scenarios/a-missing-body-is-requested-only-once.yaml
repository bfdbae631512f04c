schema: aurigraph.sim/1
name: seed-96
seed: 96
warmup: 0s
duration: 2000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 4, memory: 512MB, storage: { writeBuffer: 32MB } }
    - { role: business, count: 1, nodes: 1, cores: 0.5, memory: 1024MB, storage: { writeBuffers: 3 } }
    - { role: slim, count: 7, nodes: 1, cores: 0.5, memory: 16000MB, storage: { cache: 64MB }, disk: { size: 218MB } }
network: { nic: 1Gbps, messageBatching: { maxDelay: 2ms }, compression: { codec: snappy } }
consensus: { electionTimeout: 300ms, heartbeatJitter: 5ms, preVote: false, heartbeat: 75ms }
batching: { maxTransactions: 100000, maxDelay: 30ms, maxBytes: 100MB }
mempool: { maxTransactions: 200000000, maxInFlight: 100, inFlightScope: leader }
observers: { dissemination: tree, fanOut: 3 }
storage: { nonces: any, cache: 64MB, writeBuffer: 16MB, retention: 30d }
workload:
  accounts: { count: 1000 }
  stages:
    - { rate: 400/s, for: rest }
  transactionSize: 64B
  submitTo: slim
  client: { latency: 1ms }
  arrival: { closed: { clients: 2, think: 1ms, timeout: 1000ms } }
crypto: { verify: every-container }
runtime: { startup: 200ms, start: cold }
machine: { coreSpeed: 0.5 }
simulation: { detail: full, segmentSize: 8KB, irregular: 0 }
live: { protocolVersion: 3 }
safety: { liveness: on }
faults:
  - { at: 1359ms, leave: validator-2 }
  - { at: 1400ms, clock: slim-1, ahead: 31d, for: 500ms }
  - { at: 298ms, crash: slim-4, restartAfter: 10ms, upgrade: true }
  - { at: 374ms, crash: validator-1, restartAfter: 10ms, upgrade: true }
  - { at: 450ms, crash: slim-2, restartAfter: 10ms, upgrade: true }
  - { at: 526ms, crash: slim-3, restartAfter: 1ms, upgrade: true }
  - { at: 602ms, crash: slim-1, restartAfter: 30ms, upgrade: true }
  - { at: 678ms, crash: business-1, restartAfter: 30ms, upgrade: true }
  - { at: 754ms, crash: validator-2, restartAfter: 10ms, upgrade: true }
  - { at: 830ms, crash: validator-3, restartAfter: 10ms, upgrade: true }
  - { at: 906ms, crash: slim-6, restartAfter: 10ms, upgrade: true }
  - { at: 982ms, crash: validator-5, restartAfter: 1ms, upgrade: true }
  - { at: 1058ms, crash: slim-7, restartAfter: 1ms, upgrade: true }
  - { at: 1134ms, crash: validator-4, restartAfter: 30ms, upgrade: true }
  - { at: 1210ms, crash: slim-5, restartAfter: 30ms, upgrade: true }
  - { at: 615ms, isolate: business-1, for: 4s }
  - { at: 110ms, memory: slim-6, take: 3MB, for: 10ms }
  - { at: 1418ms, partition: [[business-1, slim-5], [rest]], for: 112ms }
  - { at: 1.6s, transfer: validator-1 }
  - { at: 1842ms, link: { from: slim-3, to: slim-1 }, loss: 0.4, bandwidth: 2490Kbps, oneWay: true, for: 40ms }
  - { at: 1863ms, link: { from: slim-2, to: validator-1 }, latency: 1.2ms, for: 83ms }
