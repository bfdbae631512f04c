schema: aurigraph.sim/1
name: seed-86890
seed: 86890
warmup: 0s
duration: 3000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 16000MB }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 512MB, disk: { size: 167MB } }
network:
  nic: 1Gbps
  default: { bandwidth: 1Gbps, latency: 12000us }
  chunk: 16KB
  messageBatching: { maxDelay: 200us, maxMessages: 1000 }
consensus:
  electionTimeout: 120ms
  heartbeatJitter: 5ms
  preVote: false
  checkQuorum: false
  heartbeat: 40ms
  maxUncommittedBytes: 210000B
  appendDelay: 1ms
  promotionLag: 10
  snapshotRate: 2GB
batching: { maxTransactions: 100, maxDelay: 5ms }
mempool: { maxBytes: 52500B }
storage:
  state: memory
  checkpointInterval: 5s
  nonces: any
  cache: 2GB
  writeBuffer: 32MB
  compression: none
  accountSize: 160B
workload:
  accounts: { count: 10 }
  stages:
    - { rate: 20/s, for: rest }
  transactionSize: 250B
  submitTo: validator
  client: { latency: 20ms }
  retry: { after: 10ms, max: 1 }
crypto: { verify: every-container }
node: { threads: 4 }
costs: { diskReadLatency: 100us }
simulation:
  detail: full
  segmentSize: 30KB
  irregular: 0.6
  founding: false
  constants:
    - smallBodyBytes=1
    - pulledBodies=4
    - trailEntries=8
    - accountBlockWords=192
    - accountBlocksPerSync=2
    - rowCommitBytes=101
    - logBlockBytes=512
    - logBufferBytes=1009
    - checkpointIntervalMs=50
    - stateBufferBytes=2000
  closing: true
safety: { liveness: on }
faults:
  - { at: 1738ms, crash: validator-1, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 1127ms, isolate: leader, for: 480ms }
  - { at: 1231ms, crash: validator-3, restartAfter: 13000ms }
  - { at: 2231ms, crash: validator-1, restartAfter: 24000ms }
  - { at: 1731ms, partition: [[validator-1], [business-1]], for: 1000ms }
  - { at: 317ms, isolate: validator-2, for: 1500ms }
  - { at: 527ms, transfer: validator-2 }
  - { at: 640ms, link: { from: validator-2, to: business-1 }, loss: 0.73, oneWay: true, for: 50ms }
  - { at: 1511ms, isolate: validator-2, direction: both, for: 34ms }
  - { at: 1683ms, duplicate: validator-3, delay: 10ms, for: 233ms }
  - { at: 2351ms, isolate: validator-3, direction: outbound, for: 23ms }
