schema: aurigraph.sim/1
name: seed-85256
seed: 85256
warmup: 0s
duration: 3000ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 7, nodes: 1, cores: 4, memory: 13056MB }
    - { role: business, count: 2, nodes: 1, cores: 2, memory: 13056MB }
network: { nic: 10Gbps, local: { latency: 1ms, bandwidth: unlimited } }
consensus:
  electionTimeout: { min: 300ms, max: 600ms }
  checkQuorum: false
  heartbeat: 75ms
  dissemination: leader
  retainedEntries: 1
batching: { maxTransactions: 20, maxDelay: 5ms }
storage: { state: memory, nonces: any, cache: 64MB, writeBuffer: 4096MB }
workload:
  accounts: { count: 3000 }
  stages:
    - { rate: 400/s, for: rest }
  transactionSize: 64B
  submitTo: validator
  operations: { model: register, clients: 5, think: 50ms }
  mix:
    - { name: kind-1, share: 0.5, size: 88B, cpu: 100us, reads: 1, writes: 2, hot: { accounts: 1, share: 0.7 } }
    - { name: kind-2, share: 0.5 }
runtime: { startup: 200ms, pauses: { every: 300ms, length: 75ms } }
costs: { diskReadBandwidth: 8GB/s }
simulation:
  detail: full
  segmentSize: 21120B
  irregular: 0.1
  founding: false
  constants:
    - streamPartBytes=192
    - archivePartBytes=1280
    - deferredBodyBytes=1
    - contracts=1
    - checkpointEntries=7
    - logBlockBytes=8
    - scanBufferBytes=1009
    - spareSegments=2
    - checkpointIntervalMs=50
    - identityIntervalMs=200
    - unreferencedBodyMs=100
  closing: true
live: { protocolVersion: 5 }
node: { applyParallelism: 2 }
safety: { liveness: on }
faults:
  - { at: 209ms, crash: validator-3, restartAfter: 1ms, upgrade: true }
  - { at: 375ms, crash: validator-6, restartAfter: 30ms, upgrade: true }
  - { at: 541ms, crash: validator-2, restartAfter: 1ms, upgrade: true }
  - { at: 707ms, crash: validator-5, restartAfter: 30ms, upgrade: true }
  - { at: 873ms, crash: validator-4, restartAfter: 10ms, upgrade: true }
  - { at: 1039ms, crash: business-1, restartAfter: 30ms, upgrade: true }
  - { at: 1205ms, crash: business-2, restartAfter: 10ms, upgrade: true }
  - { at: 1371ms, crash: validator-7, restartAfter: 30ms, upgrade: true }
  - { at: 1537ms, crash: validator-1, restartAfter: 30ms, upgrade: true }
  - { at: 966ms, crash: validator-1, restartAfter: 30ms, disk: unsynced, repair: settings }
  - { at: 869ms, crash: business-2, restartAfter: 200ms, disk: unsynced, repair: settings }
  - { at: 1547ms, crash: validator-1, restartAfter: 1ms, disk: unsynced, repair: log }
  - { at: 1723ms, crash: business-2, restartAfter: 1ms, disk: unsynced, repair: identity }
  - { at: 1505ms, crash: business-2, restartAfter: 30ms, disk: kept, repair: settings }
  - { at: 2100ms, crash: business-1, restartAfter: 1ms, disk: kept, repair: log }
  - { at: 585ms, crash: business-1 }
  - { at: 2085ms, restart: business-1 }
  - { at: 406ms, memory: business-2, take: 3MB, for: 12ms }
  - { at: 940ms, reset: { from: business-2, to: validator-5 } }
  - { at: 974ms, link: { from: business-2, to: validator-5 }, bandwidth: 1070Kbps, oneWay: true, for: 8ms }
  - { at: 1141ms, reset: { from: business-2, to: validator-4 } }
  - { at: 1347ms, reset: { from: business-2, to: validator-5 } }
  - { at: 1467ms, reset: { from: business-2, to: validator-2 } }
  - { at: 1888ms, pause: business-container-2, for: 3ms }
  - { at: 2284ms, partition: [[business-1, business-2], [rest]], oneWay: true, for: 4ms }
  - { at: 2324ms, link: { from: business-2, to: validator-2 }, latency: 10.6ms, for: 211ms }
  - { at: 2368ms, reset: { from: business-2, to: validator-6 } }
  - { at: 2542ms, reset: { from: business-2, to: validator-7 } }
  - { at: 2923ms, link: { from: business-2, to: validator-1 }, latency: 300us, loss: 0.91, bandwidth: 9060Kbps, oneWay: true, for: 2ms }
