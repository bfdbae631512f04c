# Validators drop entries for the reserve of their disks, and crash before they have counted them.
schema: aurigraph.sim/1
name: crash-after-a-drop-for-the-reserve
seed: 930781
warmup: 0s
duration: 1600ms
drain: 120000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 2, memory: 256MB, storage: { writeBuffer: 1MB }, disk: { size: 604981945B } }
    - { role: business, count: 1, nodes: 1, cores: 2, memory: 1024MB, node: { threads: 2 } }
    - { role: slim, count: 2, nodes: 2, cores: 2, memory: 1024MB }
  process: node
network: { nic: 100Gbps }
consensus: { electionTimeout: 300ms, leaseReads: true, heartbeat: 75ms, retainedEntries: 4 }
batching: { maxTransactions: 1, maxDelay: 2ms, window: 3000B }
storage:
  state: memory
  checkpointInterval: 50ms
  nonces: any
  cache: 64MB
  writeBuffer: 16MB
  bloomFilterBits: 0
  retention: 200ms
workload:
  accounts: { count: 10 }
  stages:
    - { rampTo: 20/s, over: 400ms }
    - { rate: 10/s, for: rest }
  transactionSize: 250B
  submitTo: business
  client: { failover: false }
  operations: { model: key-value, clients: 2, think: 10ms }
  queries: { perTransaction: 0.2 }
crypto: { verify: every-validator }
node: { threads: 4 }
simulation:
  detail: full
  segmentSize: 1000B
  irregular: 0.3
  founding: false
  constants:
    - streamPartBytes=750
    - smallBodyBytes=500
    - recentTransfers=8
    - outcomePiece=3
    - contracts=2
    - trailEntries=32
    - logBufferBytes=37
    - scanBufferBytes=1009
    - spareSegments=2
    - checkpointIntervalMs=50
    - unreferencedBodyMs=100
    - catchUpPatienceMs=1000
    - versionWaitMs=1000
    - lookupRecordBytes=1
  closing: true
runtime: { startup: 10ms }
safety: { liveness: on }
faults:
  - { at: 682ms, crash: validator-1, restartAfter: 30533ms }
  - { at: 1215ms, crash: validator-2, restartAfter: 60000ms }
  - { at: 948ms, partition: [[validator-2], [business-1]], for: 533ms }
  - { at: 229ms, crash: slim-1, restartAfter: 800ms, disk: torn }
  - { at: 400ms, stall: validator-1, for: 100ms }
  - { at: 499ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 530ms, stall: validator-2, for: 100ms }
  - { at: 629ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 660ms, stall: validator-3, for: 100ms }
  - { at: 759ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 790ms, stall: validator-1, for: 100ms }
  - { at: 889ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 920ms, stall: validator-2, for: 100ms }
  - { at: 1019ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1050ms, stall: validator-3, for: 100ms }
  - { at: 1149ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 1180ms, stall: validator-1, for: 100ms }
  - { at: 1279ms, crash: validator-1, restartAfter: 1ms, disk: unsynced }
  - { at: 1310ms, stall: validator-2, for: 100ms }
  - { at: 1409ms, crash: validator-2, restartAfter: 1ms, disk: unsynced }
  - { at: 1440ms, stall: validator-3, for: 100ms }
  - { at: 1539ms, crash: validator-3, restartAfter: 1ms, disk: unsynced }
  - { at: 320ms, crash: slim-1, restartAfter: 1120ms }
  - { at: 160ms, crash: slim-2, restartAfter: 3200ms }
  - { at: 320ms, crash: slim-3, restartAfter: 800ms }
  - { at: 160ms, crash: slim-4, restartAfter: 1120ms }
  - { at: 43ms, reset: { from: slim-1, to: slim-2 } }
  - { at: 369ms, reset: { from: slim-3, to: validator-2 } }
  - { at: 514ms, pause: validator-3, for: 45ms }
  - { at: 543ms, reset: { from: validator-1, to: slim-3 } }
  - { at: 593ms, transfer: validator-2 }
  - { at: 661ms, reset: { from: validator-3, to: validator-2 } }
  - { at: 671ms, transfer: validator-1 }
  - { at: 688ms, transfer: validator-3 }
  - { at: 695ms, isolate: slim-container-2, direction: inbound, for: 5ms }
  - { at: 737ms, pause: slim-container-1, for: 177ms }
  - { at: 1244ms, isolate: validator-1, direction: both, for: 20ms }
  - { at: 1252ms, isolate: leader, direction: inbound, for: 56ms }
  - { at: 1366ms, pause: validator-1, for: 86ms }
  - { at: 1405ms, pause: validator-2, for: 4ms }
  - { at: 1413ms, transfer: validator-2 }
  - { at: 1539ms, reset: { from: slim-3, to: slim-4 } }
