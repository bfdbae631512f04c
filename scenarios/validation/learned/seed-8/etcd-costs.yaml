# Costs of a running network, fitted to its metrics. Written by `aurigraph-sim calibrate --prometheus`.
# Ranges are 90 % intervals. Costs whose source begins with `guess` are those that the metrics do not determine.
name: 'etcd-costs'
base: free
date: "2026-12-27"
machine: 'a running network, read with the mapping etcd'
software: 'etcd'
diskBandwidth: { value: 500MB/s, range: [150MB/s, 3GB/s], source: "guess: from a busy SATA SSD to NVMe" }
requestPerTransaction: { value: 47.9us, range: [17.3us, 132us], source: "guess: the metrics do not determine it" }
applyPerTransaction: { value: 20.3us, range: [5.29us, 77.9us], source: "guess: the metrics do not determine it" }
messageConstant: { value: 28.4us, range: [4.19us, 193us], source: "guess: the metrics do not determine it" }
messagePerByte: { value: 2.6ns, range: [0.326ns, 20.8ns], source: "guess: the metrics do not determine it" }
syncCpu: { value: 165us, range: [58.2us, 468us], source: "guess: the metrics do not determine it" }
batchConstant: { value: 166us, range: [41.2us, 666us], source: "guess: the metrics do not determine it" }
coldSync: { value: 197us, range: [25.6us, 1.51ms], source: "guess: the metrics do not determine it" }
writePerByte: { value: 7.91ns, range: [0.996ns, 62.9ns], source: "guess: the metrics do not determine it" }
wakeUp: { value: 78us, range: [21.2us, 287us], source: "guess: the metrics do not determine it" }
coldWakeUp: { value: 750us, range: [276us, 2.04ms], source: "guess: the metrics do not determine it" }
idlePerProcess: { value: 12.6ms, range: [1.99ms, 79.1ms], source: "guess: the metrics do not determine it" }
wakeUpLatency: { value: 0ns, range: [0ns, 247us], source: "guess: the metrics do not determine it" }
diskSyncLatency: { value: 633us, range: [487us, 992us], source: "measured: fitted to metrics" }
memoryPerProcess: { value: 85.1MB, range: [53.5MB, 135MB], source: "measured: fitted to metrics; known only together with memoryLedgerGarbage" }
memoryPerLogEntry: { value: 1.09KB, range: [933B, 1.27KB], source: "measured: fitted to metrics" }
memoryLedgerGarbage: { value: 19.6MB, range: [2.59MB, 147MB], source: "guess: the metrics do not determine it; known only together with memoryPerProcess" }
failedCheck: 'projected finality is off by 50 %'
