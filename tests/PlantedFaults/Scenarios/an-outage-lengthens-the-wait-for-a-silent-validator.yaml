schema: aurigraph.sim/1
name: seed-307
seed: 307
warmup: 0s
duration: 2000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 2, memory: 512MB }
    - { role: business, count: 3, nodes: 1, cores: 4, memory: 1024MB }
    - { role: slim, count: 2, nodes: 1, cores: 0.5, memory: 1024MB, storage: { writeBuffer: 32MB } }
  onMemoryLimit: reject
network: { nic: 10Gbps, local: { bandwidth: 1Gbps }, window: 256KB, compression: { codec: snappy } }
consensus: { electionTimeout: { min: 120ms, max: 360ms }, heartbeat: 20ms, maxUncommittedBytes: 21000B }
batching: { maxTransactions: 100, maxDelay: 2ms, window: 3000B }
crypto: { scheme: ecdsa-p256 }
mempool: { maxTransactions: 200 }
storage: { state: memory, nonces: any, cache: 2GB, writeBuffer: 32MB, retention: 1s }
workload:
  accounts: { count: 600 }
  stages:
    - { rampTo: 40/s, over: 500ms }
    - { rate: 20/s, for: rest }
  transactionSize: 250B
  submitTo: business
  client: { protocol: grpc-batch }
  operations: { model: key-value, keys: 1, clients: 3, think: 100ms }
node: { threads: 4 }
costs: { diskBandwidth: 8GB/s, diskReadIops: 1M/s }
simulation: { detail: full, segmentSize: 8KB, irregular: 0.1 }
safety: { liveness: on }
faults:
  - { at: 1054ms, leave: leader }
  - { at: 446ms, isolate: leader, for: 480ms }
  - { at: 833ms, stall: validator-1, for: 80ms }
  - { at: 913ms, crash: validator-1, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 833ms, stall: validator-2, for: 250ms }
  - { at: 913ms, crash: validator-2, restartAfter: 1ms, crashes: 1, disk: kept }
  - { at: 913ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 833ms, stall: validator-4, for: 250ms }
  - { at: 913ms, crash: validator-4, restartAfter: 10ms, crashes: 2, disk: torn }
  - { at: 913ms, crash: validator-5, restartAfter: 1ms, crashes: 2, disk: kept }
  - { at: 913ms, crash: business-1, restartAfter: 60ms, crashes: 1, disk: torn }
  - { at: 499ms, crash: validator-1, restartAfter: 10ms, crashes: 2, disk: kept }
  - { at: 419ms, stall: validator-2, for: 250ms }
  - { at: 499ms, crash: validator-2, restartAfter: 1ms, crashes: 2, disk: kept }
  - { at: 499ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 419ms, stall: validator-4, for: 80ms }
  - { at: 499ms, crash: validator-4, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 499ms, crash: validator-5, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 499ms, crash: business-1, restartAfter: 1ms, crashes: 1, disk: kept }
  - { at: 899ms, isolate: leader, for: 120ms }
  - { at: 440ms, crash: validator-4, restartAfter: 60ms, crashes: 1, disk: kept }
  - { at: 440ms, crash: validator-5, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 360ms, stall: business-1, for: 80ms }
  - { at: 440ms, crash: business-1, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 524ms, crash: validator-1, restartAfter: 10ms, crashes: 2, disk: torn }
  - { at: 524ms, crash: validator-2, restartAfter: 1ms, crashes: 2, disk: kept }
  - { at: 444ms, stall: business-1, for: 80ms }
  - { at: 524ms, crash: business-1, restartAfter: 10ms, crashes: 2, disk: torn }
  - { at: 739ms, crash: validator-5, restartAfter: 12000ms }
  - { at: 739ms, crash: validator-1, restartAfter: 24000ms }
  - { at: 739ms, crash: validator-2, restartAfter: 24000ms }
  - { at: 308ms, pause: business-1, for: 1400ms }
  - { at: 1400ms, clock: slim-1, ahead: 31d, for: 500ms }
  - { at: 14ms, diskError: validator-5, requests: writes, for: 1503ms }
  - { at: 20ms, diskError: validator-1, requests: writes, for: 128ms }
  - { at: 41ms, link: { from: slim-1, to: validator-5 }, latency: 116ms, loss: 0.18, oneWay: true, for: 41ms }
  - { at: 52ms, stall: validator-5, for: 794ms }
  - { at: 163ms, transfer: validator-5 }
  - { at: 197ms, stall: business-container-1, for: 424ms }
  - { at: 279ms, diskError: validator-1, requests: syncs, for: 142ms }
  - { at: 435ms, transfer: validator-2 }
  - { at: 456ms, transfer: validator-1 }
  - { at: 466ms, duplicate: business-1, share: 0.14, delay: 797ms, for: 25ms }
  - { at: 535ms, partition: [[validator-3, validator-4], [rest]], for: 227ms }
  - { at: 549ms, stall: validator-4, for: 247ms }
  - { at: 562ms, duplicate: validator-5, share: 0.75, delay: 66ms, for: 15ms }
  - { at: 758ms, transfer: validator-3 }
  - { at: 784ms, pause: validator-1, for: 28ms }
  - { at: 839ms, stall: leader, for: 138ms }
  - { at: 877ms, stall: validator-4, for: 107ms }
  - { at: 897ms, isolate: leader, direction: both, for: 255ms }
  - { at: 907ms, transfer: validator-5 }
  - { at: 958ms, stall: leader, for: 103ms }
  - { at: 962ms, pause: leader, for: 191ms }
  - { at: 1012ms, duplicate: validator-2, share: 0.58, delay: 239ms, for: 212ms }
  - { at: 1035ms, link: { from: business-1, to: validator-5 }, loss: 0.26, bandwidth: 1640Kbps, oneWay: true, for: 29ms }
  - { at: 1181ms, partition: [[validator-1, validator-3, validator-4, business-1, business-3, slim-1, slim-2], [rest]], for: 612ms }
  - { at: 1245ms, transfer: validator-2 }
  - { at: 1304ms, slow: validator-2, cpu: 0.31, for: 27ms }
  - { at: 1612ms, isolate: validator-1, direction: inbound, for: 147ms }
  - { at: 1657ms, link: { from: validator-1, to: slim-1 }, latency: 9.1ms, for: 262ms }
  - { at: 1699ms, stall: leader, for: 4ms }
  - { at: 1704ms, transfer: validator-5 }
  - { at: 1713ms, duplicate: leader, share: 0.15, delay: 58ms, for: 35ms }
  - { at: 1.79s, link: { from: validator-2, to: validator-5 }, latency: 2.5ms, loss: 0.12, for: 5ms }
  - { at: 1931ms, isolate: validator-5, direction: both, for: 1ms }
