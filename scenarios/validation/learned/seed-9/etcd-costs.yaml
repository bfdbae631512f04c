# Costs of a running network, fitted to its metrics. Written by `aurigraph-sim calibrate --prometheus`.
# Ranges are 90 % intervals. Costs whose source begins with `guess` are those that the metrics do not determine.
name: 'etcd-costs'
base: free
date: "2026-12-27"
machine: 'a running network, read with the mapping etcd'
software: 'etcd'
diskBandwidth: { value: 500MB/s, range: [150MB/s, 3GB/s], source: "guess: from a busy SATA SSD to NVMe" }
requestPerTransaction: { value: 51.1us, range: [18.7us, 140us], source: "guess: the metrics do not determine it" }
applyPerTransaction: { value: 21.8us, range: [5.87us, 81.1us], source: "guess: the metrics do not determine it" }
messageConstant: { value: 29.6us, range: [4.34us, 202us], source: "guess: the metrics do not determine it" }
messagePerByte: { value: 2.69ns, range: [0.336ns, 21.5ns], source: "guess: the metrics do not determine it" }
syncCpu: { value: 169us, range: [58.6us, 489us], source: "guess: the metrics do not determine it" }
batchConstant: { value: 180us, range: [45.6us, 708us], source: "guess: the metrics do not determine it" }
coldSync: { value: 203us, range: [26.4us, 1.56ms], source: "guess: the metrics do not determine it" }
writePerByte: { value: 8.18ns, range: [1.03ns, 65ns], source: "guess: the metrics do not determine it" }
wakeUp: { value: 80.3us, range: [21.6us, 299us], source: "guess: the metrics do not determine it" }
coldWakeUp: { value: 805us, range: [302us, 2.14ms], source: "guess: the metrics do not determine it" }
idlePerProcess: { value: 13.5ms, range: [2.25ms, 80.8ms], source: "guess: the metrics do not determine it" }
wakeUpLatency: { value: 0ns, range: [0ns, 247us], source: "guess: the metrics do not determine it" }
diskSyncLatency: { value: 661us, range: [506us, 994us], source: "measured: fitted to metrics" }
memoryPerProcess: { value: 76MB, range: [50.9MB, 113MB], source: "measured: fitted to metrics; known only together with memoryLedgerGarbage" }
memoryPerLogEntry: { value: 1.21KB, range: [1.03KB, 1.42KB], source: "measured: fitted to metrics" }
memoryLedgerGarbage: { value: 18.3MB, range: [2.61MB, 129MB], source: "guess: the metrics do not determine it; known only together with memoryPerProcess" }
failedCheck: 'projected finality is off by 43 %'
