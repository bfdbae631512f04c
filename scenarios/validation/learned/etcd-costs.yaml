# Costs of a running network, fitted to its metrics. Written by `aurigraph-sim calibrate --prometheus`.
# Ranges are 90 % intervals. Costs whose source begins with `guess` are those that the metrics do not determine.
name: 'etcd-costs'
base: free
date: "2026-12-26"
machine: 'a running network, read with the mapping etcd'
software: 'etcd'
diskBandwidth: { value: 500MB/s, range: [150MB/s, 3GB/s], source: "guess: from a busy SATA SSD to NVMe" }
requestPerTransaction: { value: 30.5us, range: [7.35us, 126us], source: "guess: the metrics do not determine it" }
applyPerTransaction: { value: 16.1us, range: [3.23us, 80us], source: "guess: the metrics do not determine it" }
messageConstant: { value: 19.2us, range: [2.39us, 139us], source: "guess: the metrics do not determine it" }
messagePerByte: { value: 3.4ns, range: [0.425ns, 27.2ns], source: "guess: the metrics do not determine it" }
syncCpu: { value: 94.3us, range: [17.7us, 502us], source: "guess: the metrics do not determine it" }
batchConstant: { value: 126us, range: [26.6us, 600us], source: "guess: the metrics do not determine it" }
coldSync: { value: 147us, range: [18.4us, 1.18ms], source: "guess: the metrics do not determine it" }
writePerByte: { value: 6.99ns, range: [0.874ns, 55.9ns], source: "guess: the metrics do not determine it" }
wakeUp: { value: 34.7us, range: [4.69us, 193us], source: "guess: the metrics do not determine it" }
coldWakeUp: { value: 926us, range: [461us, 1.78ms], source: "guess: the metrics do not determine it" }
idlePerProcess: { value: 8.45ms, range: [1.06ms, 67.6ms], source: "guess: the metrics do not determine it" }
wakeUpLatency: { value: 0ns, range: [0ns, 92.2us], source: "guess: the metrics do not determine it" }
diskSyncLatency: { value: 725us, range: [463us, 1.3ms], source: "measured: fitted to metrics" }
memoryPerProcess: { value: 36MB, range: [24.2MB, 53.4MB], source: "measured: fitted to metrics; known only together with memoryLedgerGarbage" }
memoryPerLogEntry: { value: 2.13KB, range: [1.39KB, 3.28KB], source: "measured: fitted to metrics; known only together with memoryLedgerGarbage" }
memoryLedgerGarbage: { value: 38.6MB, range: [12.7MB, 117MB], source: "guess: the metrics do not determine it; known only together with memoryPerProcess, memoryPerLogEntry" }
