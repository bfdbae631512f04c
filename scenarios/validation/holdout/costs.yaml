name: costs
date: "2026-12-29"
machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.3.0"
kernel: { sha256PerByte: 0.627ns, copyPerByte: 0.0295ns, lookup: 9.75ns, verifyEd25519: 60.3us }
messageConstant: { value: 12.1us, uncertainty: 0.7, source: "measured: fitted to live reference networks" }
messagePerByte: { value: 0.167ns, uncertainty: 0.52, source: "measured: fitted to live reference networks" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 73.7us, uncertainty: 0.2, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.24, as fitted for Ed25519 in live networks" }
  ecdsa-p256: { value: 90.3us, uncertainty: 0.2, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.24, as fitted for Ed25519 in live networks" }
  ml-dsa-44: { value: 166us, uncertainty: 0.2, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.24, as fitted for Ed25519 in live networks" }
  ml-dsa-65: { value: 267us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.24, as fitted for Ed25519 in live networks" }
  ml-dsa-87: { value: 443us, uncertainty: 0.21, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.24, as fitted for Ed25519 in live networks" }
hashConstant: { value: 411ns, uncertainty: 0.44, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 0.624ns, uncertainty: 0.05, source: "measured: SHA-256 of 256 KiB" }
batchPerTransaction: { value: 173ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 239ns, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
contextSwitch: { value: 1.31us, uncertainty: 0.76, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 233us, uncertainty: 0.31, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 1.15GB/s, uncertainty: 0.21, source: "measured: 32 MiB written and synced" }
diskReadBandwidth: { value: 2.88GB/s, uncertainty: 0.32, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 91.7K/s, uncertainty: 0.39, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32
diskReadLatency: { value: 26.9us, uncertainty: 0.42, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 8.21us, uncertainty: 0.26, source: "measured: fitted to live reference networks" }
storeMissCpu: { value: 24.5us, uncertainty: 0.28, source: "measured: fitted to live reference networks" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 8.46ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
storeCompressionRatio: 1
quantum: 1ms
wakeUp: { value: 13us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldWakeUp: { value: 244us, uncertainty: 0.6, source: "measured: fitted to live reference networks" }
wakeUpLatency: { value: 11.2us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
submission: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchConstant: { value: 16.2us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
entryConstant: { value: 13us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
handOver: { value: 28.1us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldHandOver: { value: 284us, uncertainty: 0.73, source: "measured: fitted to live reference networks" }
lookUpPerAccount: { value: 1.23us, uncertainty: 0.53, source: "measured: fitted to live reference networks" }
syncCpu: { value: 58.5us, uncertainty: 0.29, source: "measured: fitted to live reference networks" }
coldSync: { value: 166us, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
writePerByte: { value: 0.748ns, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
diskSyncSpread: 0.11
checkpointConstant: { value: 292us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
checkpointPerByte: { value: 4.97ns, uncertainty: 0.16, source: "measured: fitted to live reference networks" }
checkpointCopyPerByte: { value: 0.234ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
flushPerByte: { value: 10.2ns, uncertainty: 0.44, source: "measured: fitted to live reference networks" }
storeWritePerAccount: { value: 2.48us, uncertainty: 0.22, source: "measured: fitted to live reference networks" }
idlePerProcess: { value: 17.4ms, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
idlePerNode: { value: 2.68ms, uncertainty: 0.39, source: "measured: fitted to live reference networks" }
allocationPerMessage: { value: 947B, uncertainty: 0.35, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.3
allocationPerTransaction: { value: 20B, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
collection: { value: 1.24ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
startCpu: { value: 1.06s, uncertainty: 0.64, source: "measured: fitted to live reference networks" }
warmUpCpu: { value: 978ms, uncertainty: 0.17, source: "measured: fitted to live reference networks" }
compileCpu: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerMessage: { value: 60.8us, uncertainty: 0.43, source: "measured: fitted to live reference networks" }
driverIdle: { value: 25.2ms, uncertainty: 0.18, source: "measured: fitted to live reference networks" }
driverPerSubmission: { value: 45.3us, uncertainty: 0.19, source: "measured: fitted to live reference networks" }
driverPerBatch: { value: 46.9us, uncertainty: 0.32, source: "measured: fitted to live reference networks" }
driverPerTransaction: { value: 145ns, uncertainty: 0.54, source: "measured: fitted to live reference networks" }
emulationPerMessage: { value: 21.5us, uncertainty: 0.7, source: "measured: fitted to live reference networks" }
httpPerTransaction: { value: 87us, uncertainty: 0.24, source: "measured: fitted to live reference networks" }
httpPerByte: { value: 4.55ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerTransaction: { value: 56.9us, uncertainty: 0.25, source: "measured: fitted to live reference networks" }
grpcPerBatch: { value: 61us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerByte: { value: 2.61ns, uncertainty: 0.67, source: "measured: fitted to live reference networks" }
requestWakeUp: { value: 67us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldRequest: { value: 181us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerRequest: { value: 92.6us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
statusPerTransaction: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
tlsPerRequest: { value: 5.04us, uncertainty: 0.6, source: "measured: what TLS adds to sending and receiving 256 B on this machine, minus its bytes; caches stay warm" }
tlsPerByte: { value: 0.481ns, uncertainty: 0.4, source: "measured: half of what TLS adds to sending and receiving 32 KiB on this machine" }
gatewayPerRequest: { value: 45us, uncertainty: 0.5, source: "reference: guess: one thread of HAProxy passed 11K submissions and as many questions a second" }
gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
allocationPerHttp: { value: 6.4KB, uncertainty: 0.52, source: "measured: fitted to live reference networks" }
allocationPerGrpc: { value: 7980B, uncertainty: 0.51, source: "measured: fitted to live reference networks" }
driverPerHttp: { value: 67.6us, uncertainty: 0.2, source: "measured: fitted to live reference networks" }
driverPerGrpc: { value: 72us, uncertainty: 0.19, source: "measured: fitted to live reference networks" }
driverPerGrpcBatch: { value: 31.2us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
driverWakeUp: { value: 540us, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
hostPerRead: { value: 13.8us, uncertainty: 0.15, source: "measured: fitted to live reference networks" }
hostPerWrittenByte: { value: 0.377ns, uncertainty: 0.75, source: "measured: fitted to live reference networks" }
memoryPerProcess: { value: 54.8MB, uncertainty: 0.06, source: "measured: fitted to the peak memory of 56 containers of live runs" }
memoryPerNode: { value: 3.24MB, uncertainty: 0.35, source: "measured: fitted to the peak memory of 56 containers of live runs" }
memoryPerConnection: { value: 63.1KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 56 containers of live runs" }
memoryPerLogEntry: { value: 701B, uncertainty: 0.36, source: "measured: fitted to the peak memory of 56 containers of live runs" }
memoryPerQueuedTransaction: { value: 521B, uncertainty: 0.34, source: "measured: fitted to the peak memory of 56 containers of live runs" }
memoryBodyGarbage: { value: 8.47MB, uncertainty: 0.47, source: "measured: fitted to the peak memory of 56 containers of live runs" }
memoryLedgerGarbage: { value: 9.27MB, uncertainty: 0.57, source: "measured: fitted to the peak memory of 56 containers of live runs" }
memoryPerStatus: { value: 1090B, uncertainty: 0.19, source: "measured: fitted to the peak memory of 56 containers of live runs" }
memoryPerBodyRate: { value: 987KB, uncertainty: 0.16, source: "measured: fitted to the peak memory of 56 containers of live runs" }
