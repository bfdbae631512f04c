# Costs of a running network, fitted to its metrics. Written by `aurigraph-sim calibrate --prometheus`.
# Ranges are 90 % intervals. Costs whose source begins with `guess` are those that the metrics do not determine.
name: 'etcd-costs'
base: free
date: "2026-12-27"
machine: 'a running network, read with the mapping etcd'
software: 'etcd'
diskBandwidth: { value: 500MB/s, range: [150MB/s, 3GB/s], source: "guess: from a busy SATA SSD to NVMe" }
requestPerTransaction: { value: 55.2us, range: [23us, 133us], source: "guess: the metrics do not determine it" }
applyPerTransaction: { value: 25.6us, range: [8.35us, 78.7us], source: "guess: the metrics do not determine it" }
messageConstant: { value: 33us, range: [4.86us, 223us], source: "guess: the metrics do not determine it" }
messagePerByte: { value: 2.83ns, range: [0.354ns, 22.6ns], source: "guess: the metrics do not determine it" }
syncCpu: { value: 218us, range: [84.5us, 564us], source: "guess: the metrics do not determine it" }
batchConstant: { value: 199us, range: [51.6us, 770us], source: "guess: the metrics do not determine it" }
coldSync: { value: 213us, range: [27.7us, 1.63ms], source: "guess: the metrics do not determine it" }
writePerByte: { value: 8.67ns, range: [1.09ns, 69ns], source: "guess: the metrics do not determine it" }
wakeUp: { value: 84.1us, range: [20.7us, 342us], source: "guess: the metrics do not determine it" }
coldWakeUp: { value: 735us, range: [249us, 2.17ms], source: "guess: the metrics do not determine it" }
idlePerProcess: { value: 12.7ms, range: [2.02ms, 79.6ms], source: "guess: the metrics do not determine it" }
wakeUpLatency: { value: 4.08us, range: [0ns, 148us], source: "guess: the metrics do not determine it" }
diskSyncLatency: { value: 766us, range: [582us, 1.15ms], source: "measured: fitted to metrics" }
memoryPerProcess: { value: 94.3MB, range: [52.9MB, 154MB], source: "measured: fitted to metrics; known only together with memoryLedgerGarbage" }
memoryPerLogEntry: { value: 978B, range: [668B, 1.43KB], source: "measured: fitted to metrics" }
memoryLedgerGarbage: { value: 17.4MB, range: [2.17MB, 139MB], source: "guess: the metrics do not determine it; known only together with memoryPerProcess" }
failedCheck: 'projected finality is off by 65 %'
