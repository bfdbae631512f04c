schema: aurigraph.sim/1
name: seed-114
seed: 114
warmup: 0s
duration: 3000ms
drain: 84000ms
deployment:
  containers:
    - { role: validator, count: 5, nodes: 1, cores: 128, memory: 24832MB, node: { threads: 64 }, host: host-0 }
    - { role: business, count: 2, nodes: 1, cores: 49, memory: 24832MB, disk: { size: 16519MB }, host: host-1 }
  onMemoryLimit: reject
  hosts:
    - { id: host-0, cores: 128, memory: 124160MB, disk: { size: 82592MB } }
    - { id: host-1, cores: 98, memory: 49664MB, smtYield: 0.6 }
network: { nic: 10Gbps, default: { latency: 1200us } }
consensus:
  electionTimeout: { min: 120ms, max: 240ms }
  leaseReads: true
  heartbeat: 30ms
  maxAppendBytes: 20KB
  retainedEntries: 1
batching: { maxTransactions: 100000, maxDelay: 5ms, window: 1000B }
storage: { nonces: any, cache: 1MB, writeBuffer: 4096MB, writeBuffers: 4, accountSize: 42B }
workload:
  accounts: { count: 10 }
  stages:
    - { rate: 200/s, for: 1500ms }
    - { rate: 0/s, for: rest }
  transactionSize: 250B
  submitTo: business
  client: { failover: true }
  operations: { model: register, clients: 2, think: 100ms }
runtime: { startup: 10ms }
costs: { diskBandwidth: 500MB/s, diskReadBandwidth: 8GB/s, diskReadLatency: 100us }
simulation: { detail: full, segmentSize: 30KB, irregular: 0 }
safety: { liveness: on }
faults:
  - { at: 511ms, join: validator-5 }
  - { at: 1444ms, stall: validator-1, for: 250ms }
  - { at: 1524ms, crash: validator-1, restartAfter: 60ms, crashes: 1, disk: torn }
  - { at: 1524ms, crash: validator-2, restartAfter: 10ms, crashes: 1, disk: kept }
  - { at: 1524ms, crash: validator-3, restartAfter: 1ms, crashes: 1, disk: torn }
  - { at: 1444ms, stall: validator-4, for: 80ms }
  - { at: 1524ms, crash: validator-4, restartAfter: 1ms, crashes: 1, disk: kept }
  - { at: 1524ms, crash: validator-5, restartAfter: 10ms, crashes: 2, disk: kept }
  - { at: 1524ms, crash: business-1, restartAfter: 10ms, crashes: 2, disk: kept }
  - { at: 2653ms, crash: validator-3, restartAfter: 10ms, crashes: 1, disk: torn }
  - { at: 2653ms, crash: validator-4, restartAfter: 1ms, crashes: 2, disk: torn }
  - { at: 1411ms, isolate: leader, for: 480ms }
  - { at: 705ms, crash: validator-4, restartAfter: 2200ms }
  - { at: 1705ms, crash: validator-5, restartAfter: 13200ms }
  - { at: 1205ms, partition: [[validator-5], [business-1, business-2]], for: 1000ms }
  - { at: 1705ms, crash: validator-1, restartAfter: 13200ms }
  - { at: 1205ms, partition: [[validator-1], [business-1, business-2]], for: 1000ms }
  - { at: 1905ms, stall: validator-1, for: 80ms }
  - { at: 1984ms, crash: validator-1, restartAfter: 5ms, crashes: 1, disk: torn }
  - { at: 1995ms, crash: validator-1, restartAfter: 5ms, crashes: 1, disk: unsynced }
  - { at: 2100ms, crash: validator-1, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 797ms, stall: validator-5, for: 80ms }
  - { at: 876ms, crash: validator-5, restartAfter: 30ms, crashes: 1, disk: torn }
  - { at: 912ms, stall: validator-5, for: 30ms }
  - { at: 941ms, crash: validator-5, restartAfter: 1ms, crashes: 1, disk: restored }
  - { at: 1043ms, crash: validator-5, restartAfter: 1ms, crashes: 2, disk: unsynced }
  - { at: 115ms, link: { from: business-2, to: validator-1 }, latency: 800us, bandwidth: 650Kbps, for: 7ms }
  - { at: 213ms, duplicate: validator-4, delay: 15ms, for: 2ms }
  - { at: 283ms, pause: business-2, for: 7ms }
  - { at: 294ms, pause: validator-4, for: 2ms }
  - { at: 355ms, pause: validator-1, for: 1ms }
  - { at: 414ms, transfer: validator-1 }
  - { at: 506ms, link: { from: validator-1, to: validator-2 }, latency: 1.9ms, loss: 0.53, bandwidth: 680Kbps, for: 10ms }
  - { at: 598ms, transfer: validator-2 }
  - { at: 638ms, transfer: validator-1 }
  - { at: 768ms, transfer: validator-2 }
  - { at: 806ms, pause: validator-2, for: 8ms }
  - { at: 849ms, link: { from: validator-5, to: validator-2 }, latency: 100us, bandwidth: 40Kbps, for: 55ms }
  - { at: 915ms, duplicate: leader, share: 0.04, delay: 20ms, for: 30ms }
  - { at: 993ms, pause: leader, for: 80ms }
  - { at: 1089ms, pause: leader, for: 2ms }
  - { at: 1235ms, pause: validator-1, for: 10ms }
  - { at: 1342ms, transfer: validator-3 }
  - { at: 1422ms, transfer: validator-4 }
  - { at: 1436ms, link: { from: validator-1, to: validator-3 }, loss: 0.27, bandwidth: 1020Kbps, for: 11ms }
  - { at: 1462ms, pause: validator-4, for: 12ms }
  - { at: 1554ms, pause: validator-3, for: 1ms }
  - { at: 1566ms, pause: validator-3, for: 6ms }
  - { at: 1579ms, link: { from: business-1, to: validator-5 }, bandwidth: 26930Kbps, oneWay: true, for: 10ms }
  - { at: 1592ms, duplicate: leader, share: 0.43, delay: 12ms, for: 6ms }
  - { at: 1644ms, partition: [[validator-5], [rest]], for: 3ms }
  - { at: 1681ms, transfer: validator-3 }
  - { at: 1863ms, link: { from: validator-3, to: business-1 }, latency: 2.5ms, loss: 0.48, bandwidth: 1110Kbps, for: 6ms }
  - { at: 1881ms, pause: validator-2, for: 83ms }
  - { at: 1895ms, transfer: validator-3 }
  - { at: 1959ms, transfer: validator-4 }
  - { at: 1976ms, transfer: validator-4 }
  - { at: 2005ms, transfer: validator-4 }
  - { at: 2022ms, partition: [[validator-4, business-1], [rest]], for: 4ms }
  - { at: 2083ms, transfer: validator-2 }
  - { at: 2.14s, partition: [[validator-3], [rest]], for: 1ms }
  - { at: 2189ms, duplicate: leader, delay: 12ms, for: 1ms }
  - { at: 2209ms, pause: validator-5, for: 48ms }
  - { at: 2257ms, link: { from: validator-4, to: validator-5 }, loss: 0.08, for: 1ms }
  - { at: 2494ms, link: { from: validator-2, to: validator-1 }, latency: 8ms, oneWay: true, for: 8ms }
  - { at: 2501ms, partition: [[validator-4, business-1], [rest]], for: 5ms }
  - { at: 2508ms, partition: [[validator-4, validator-5, business-1, business-2], [rest]], for: 35ms }
  - { at: 2533ms, partition: [[business-1, business-2], [rest]], for: 30ms }
  - { at: 2695ms, partition: [[validator-3, validator-4, business-1], [rest]], for: 2ms }
  - { at: 2711ms, partition: [[validator-5, business-1, business-2], [rest]], oneWay: true, for: 81ms }
  - { at: 2818ms, duplicate: validator-5, share: 0.44, delay: 3ms, for: 40ms }
  - { at: 2856ms, link: { from: validator-5, to: validator-2 }, latency: 1.4ms, for: 8ms }
  - { at: 2859ms, duplicate: leader, delay: 4ms, for: 1ms }
  - { at: 2881ms, pause: validator-5, for: 30ms }
  - { at: 2928ms, partition: [[validator-4, validator-5, business-1], [rest]], for: 9ms }
  - { at: 2938ms, partition: [[validator-1], [rest]], oneWay: true, for: 36ms }
  - { at: 2954ms, transfer: validator-4 }
