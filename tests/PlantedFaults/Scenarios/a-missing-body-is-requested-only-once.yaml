schema: aurigraph.sim/1
name: seed-24
seed: 24
warmup: 0s
duration: 1600ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 3, nodes: 1, cores: 128, memory: 256MB, storage: { writeBuffers: 3 }, node: { threads: 2 } }
    - { role: business, count: 2, nodes: 1, cores: 49, memory: 512MB, storage: { writeBuffers: 1 } }
    - { role: slim, count: 2, nodes: 1, cores: 0.5, memory: 256MB }
network: { nic: 10Gbps, local: { bandwidth: 1Gbps }, default: { latency: 1200us } }
consensus:
  electionTimeout: 120ms
  heartbeatJitter: 5ms
  checkQuorum: false
  clockDrift: 0.2
  heartbeat: 20ms
  maxInflightAppends: 1
  appendDelay: 1ms
  retainedEntries: 10
batching: { maxTransactions: 100, maxDelay: 50ms }
crypto: { scheme: none }
mempool: { maxInFlight: 5000000, inFlightScope: leader }
storage:
  state: memory
  checkpointInterval: 200ms
  nonces: any
  engine: leveldb
  cache: 1MB
  writeBuffer: 256KB
  writeAmplification: 30
  retention: 30d
workload:
  accounts: { count: 100, skew: { zipf: 2 } }
  stages:
    - { rate: 100/s, for: rest }
  transactionSize: 250B
  submitTo: business
runtime: { startup: 3ms }
simulation:
  detail: full
  segmentSize: 2KB
  irregular: 0.6
  damagedBodies: 0.2
  founding: false
  constants:
    - streamPartBytes=750
    - archivePartBytes=5000
    - smallBodyBytes=1
    - rowCommitBytes=1009
    - scanBufferBytes=1009
    - cachedSegments=2
    - unreferencedBodyMs=1000
    - catchUpPatienceMs=100
    - gapPatienceMs=500
    - versionWaitMs=100
    - streamWindowBytes=7000
  closing: true
safety: { liveness: on }
faults:
  - { at: 243ms, crash: slim-1, restartAfter: 30ms }
  - { at: 300ms, crash: validator-1, restartAfter: 30ms }
  - { at: 357ms, crash: validator-3, restartAfter: 30ms }
  - { at: 414ms, crash: business-2, restartAfter: 10ms }
  - { at: 471ms, crash: validator-2, restartAfter: 1ms }
  - { at: 528ms, crash: slim-2, restartAfter: 30ms }
  - { at: 585ms, crash: business-1, restartAfter: 10ms }
  - { at: 466ms, diskError: validator-3, requests: syncs, for: 80ms }
  - { at: 547ms, stall: validator-3, for: 80ms }
  - { at: 626ms, crash: validator-3, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 633ms, diskError: validator-3, requests: syncs, for: 80ms }
  - { at: 634ms, crash: validator-3, restartAfter: 1ms, disk: torn }
  - { at: 813ms, stall: validator-3, for: 30ms }
  - { at: 842ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: restored }
  - { at: 944ms, clock: validator-3, behind: 2s, for: 300ms }
  - { at: 1044ms, stall: validator-3, for: 30ms }
  - { at: 1073ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: unsynced }
  - { at: 881ms, crash: validator-3, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 916ms, diskError: validator-3, requests: syncs, for: 80ms }
  - { at: 1026ms, stall: validator-3, for: 30ms }
  - { at: 1055ms, crash: validator-3, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 1066ms, crash: validator-3, restartAfter: 5ms, crashes: 2, disk: unsynced }
  - { at: 619ms, stall: validator-1, for: 30ms }
  - { at: 648ms, crash: validator-1, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 619ms, stall: validator-2, for: 30ms }
  - { at: 648ms, crash: validator-2, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 619ms, stall: validator-3, for: 30ms }
  - { at: 648ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 619ms, stall: business-1, for: 30ms }
  - { at: 648ms, crash: business-1, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 619ms, stall: slim-1, for: 30ms }
  - { at: 648ms, crash: slim-1, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 619ms, stall: slim-2, for: 30ms }
  - { at: 648ms, crash: slim-2, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 651ms, clock: validator-1, behind: 31d, for: 50ms }
  - { at: 651ms, clock: validator-2, behind: 31d, for: 50ms }
  - { at: 651ms, clock: validator-3, behind: 31d, for: 50ms }
  - { at: 651ms, clock: business-1, behind: 31d, for: 50ms }
  - { at: 651ms, clock: slim-1, behind: 31d, for: 50ms }
  - { at: 651ms, clock: slim-2, behind: 31d, for: 50ms }
  - { at: 656ms, stall: validator-1, for: 80ms }
  - { at: 735ms, crash: validator-1, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 656ms, stall: validator-2, for: 80ms }
  - { at: 735ms, crash: validator-2, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 656ms, stall: validator-3, for: 80ms }
  - { at: 735ms, crash: validator-3, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 656ms, stall: business-1, for: 80ms }
  - { at: 735ms, crash: business-1, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 656ms, stall: slim-1, for: 80ms }
  - { at: 735ms, crash: slim-1, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 656ms, stall: slim-2, for: 80ms }
  - { at: 735ms, crash: slim-2, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 866ms, clock: validator-1, behind: 31d, for: 300ms }
  - { at: 866ms, clock: validator-2, behind: 31d, for: 300ms }
  - { at: 866ms, clock: validator-3, behind: 31d, for: 300ms }
  - { at: 866ms, clock: business-1, behind: 31d, for: 300ms }
  - { at: 866ms, clock: slim-1, behind: 31d, for: 300ms }
  - { at: 866ms, clock: slim-2, behind: 31d, for: 300ms }
  - { at: 867ms, diskError: validator-1, requests: writes, for: 30ms }
  - { at: 867ms, diskError: validator-2, requests: writes, for: 30ms }
  - { at: 867ms, diskError: validator-3, requests: writes, for: 30ms }
  - { at: 867ms, diskError: business-1, requests: writes, for: 30ms }
  - { at: 867ms, diskError: slim-1, requests: writes, for: 30ms }
  - { at: 867ms, diskError: slim-2, requests: writes, for: 30ms }
  - { at: 927ms, stall: validator-1, for: 80ms }
  - { at: 1006ms, crash: validator-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 927ms, stall: validator-2, for: 80ms }
  - { at: 1006ms, crash: validator-2, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 927ms, stall: validator-3, for: 80ms }
  - { at: 1006ms, crash: validator-3, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 927ms, stall: business-1, for: 80ms }
  - { at: 1006ms, crash: business-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 927ms, stall: slim-1, for: 80ms }
  - { at: 1006ms, crash: slim-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 927ms, stall: slim-2, for: 80ms }
  - { at: 1006ms, crash: slim-2, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 153ms, pause: business-1, for: 12ms }
  - { at: 206ms, reset: { from: slim-1, to: validator-3 } }
  - { at: 482ms, clock: business-container-2, jump: 8ms, rate: 0.9847, ahead: 2283s, for: 24ms }
  - { at: 589ms, isolate: slim-1, direction: inbound, for: 62ms }
  - { at: 997ms, stall: business-2, for: 68ms }
  - { at: 1.05s, isolate: slim-1, direction: both, for: 120ms }
  - { at: 1115ms, isolate: business-2, direction: outbound, for: 75ms }
  - { at: 1519ms, isolate: slim-2, direction: both, for: 1ms }
