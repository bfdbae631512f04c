name: costs
date: "2026-12-29"
machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.3.0"
kernel: { sha256PerByte: 0.628ns, copyPerByte: 0.0291ns, lookup: 9.74ns, verifyEd25519: 60.5us }
messageConstant: { value: 19.8us, uncertainty: 0.55, source: "measured: fitted to live reference networks" }
messagePerByte: { value: 0.437ns, uncertainty: 0.38, source: "measured: fitted to live reference networks" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 79.8us, uncertainty: 0.26, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.33, as fitted for Ed25519 in live networks" }
  ecdsa-p256: { value: 98.5us, uncertainty: 0.25, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.33, as fitted for Ed25519 in live networks" }
  ml-dsa-44: { value: 180us, uncertainty: 0.26, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.33, as fitted for Ed25519 in live networks" }
  ml-dsa-65: { value: 290us, uncertainty: 0.26, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.33, as fitted for Ed25519 in live networks" }
  ml-dsa-87: { value: 479us, uncertainty: 0.25, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.33, as fitted for Ed25519 in live networks" }
hashConstant: { value: 427ns, uncertainty: 0.61, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 0.626ns, uncertainty: 0.03, source: "measured: SHA-256 of 256 KiB" }
batchPerTransaction: { value: 402ns, uncertainty: 0.92, source: "measured: fitted to live reference networks" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 505ns, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
contextSwitch: { value: 1.83us, uncertainty: 0.61, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 275us, uncertainty: 0.34, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 768MB/s, uncertainty: 0.26, source: "measured: 32 MiB written and synced" }
diskReadBandwidth: { value: 2.32GB/s, uncertainty: 0.32, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 65K/s, uncertainty: 0.42, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32
diskReadLatency: { value: 44us, uncertainty: 0.46, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 6.09us, uncertainty: 0.38, source: "measured: fitted to live reference networks" }
storeMissCpu: { value: 27us, uncertainty: 0.32, source: "measured: fitted to live reference networks" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 18.4ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
storeCompressionRatio: 1
quantum: 1ms
wakeUp: { value: 5.75us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldWakeUp: { value: 365us, uncertainty: 0.51, source: "measured: fitted to live reference networks" }
wakeUpLatency: { value: 18.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
submission: { value: 3.65us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchConstant: { value: 15.4us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
entryConstant: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
handOver: { value: 20.5us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldHandOver: { value: 332us, uncertainty: 0.83, source: "measured: fitted to live reference networks" }
lookUpPerAccount: { value: 1.06us, uncertainty: 0.75, source: "measured: fitted to live reference networks" }
syncCpu: { value: 67.8us, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
coldSync: { value: 188us, uncertainty: 0.42, source: "measured: fitted to live reference networks" }
writePerByte: { value: 1.74ns, uncertainty: 0.21, source: "measured: fitted to live reference networks" }
diskSyncSpread: 0.118
checkpointConstant: { value: 344us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
checkpointPerByte: { value: 5.58ns, uncertainty: 0.19, source: "measured: fitted to live reference networks" }
checkpointCopyPerByte: { value: 0.459ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
flushPerByte: { value: 8.89ns, uncertainty: 0.79, source: "measured: fitted to live reference networks" }
storeWritePerAccount: { value: 2.1us, uncertainty: 0.29, source: "measured: fitted to live reference networks" }
idlePerProcess: { value: 22.5ms, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
idlePerNode: { value: 2.41ms, uncertainty: 0.56, source: "measured: fitted to live reference networks" }
allocationPerMessage: { value: 937B, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.3
allocationPerTransaction: { value: 56B, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
collection: { value: 2.1ms, uncertainty: 0.51, source: "measured: fitted to live reference networks" }
startCpu: { value: 1.3s, uncertainty: 0.45, source: "measured: fitted to live reference networks" }
warmUpCpu: { value: 1.12s, uncertainty: 0.21, source: "measured: fitted to live reference networks" }
compileCpu: { value: 142ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerMessage: { value: 56us, uncertainty: 0.59, source: "measured: fitted to live reference networks" }
driverIdle: { value: 29.4ms, uncertainty: 0.25, source: "measured: fitted to live reference networks" }
driverPerSubmission: { value: 42.9us, uncertainty: 0.32, source: "measured: fitted to live reference networks" }
driverPerBatch: { value: 65.2us, uncertainty: 0.4, source: "measured: fitted to live reference networks" }
driverPerTransaction: { value: 775ns, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
emulationPerMessage: { value: 18.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerTransaction: { value: 107us, uncertainty: 0.29, source: "measured: fitted to live reference networks" }
httpPerByte: { value: 4.52ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerTransaction: { value: 107us, uncertainty: 0.29, source: "measured: fitted to live reference networks" }
grpcPerBatch: { value: 79.5us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerByte: { value: 3.12ns, uncertainty: 0.83, source: "measured: fitted to live reference networks" }
requestWakeUp: { value: 78.2us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldRequest: { value: 197us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerRequest: { value: 65.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
statusPerTransaction: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
tlsPerRequest: { value: 10us, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
tlsPerByte: { value: 1ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
gatewayPerRequest: { value: 45us, uncertainty: 0.5, source: "reference: guess: one thread of HAProxy passed 11K submissions and as many questions a second" }
gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
allocationPerHttp: { value: 6430B, uncertainty: 0.51, source: "measured: fitted to live reference networks" }
allocationPerGrpc: { value: 7720B, uncertainty: 0.51, source: "measured: fitted to live reference networks" }
driverPerHttp: { value: 77.8us, uncertainty: 0.29, source: "measured: fitted to live reference networks" }
driverPerGrpc: { value: 101us, uncertainty: 0.28, source: "measured: fitted to live reference networks" }
driverPerGrpcBatch: { value: 45.4us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
driverWakeUp: { value: 112us, uncertainty: 0.54, source: "measured: fitted to live reference networks" }
hostPerRead: { value: 9.48us, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
hostPerWrittenByte: { value: 0.459ns, uncertainty: 0.58, source: "measured: fitted to live reference networks" }
memoryPerProcess: { value: 53MB, uncertainty: 0.07, source: "measured: fitted to the peak memory of 56 containers of live runs" }
memoryPerNode: { value: 4.07MB, uncertainty: 0.33, source: "measured: fitted to the peak memory of 56 containers of live runs" }
memoryPerConnection: { value: 49KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 56 containers of live runs" }
memoryPerLogEntry: { value: 574B, uncertainty: 0.48, source: "measured: fitted to the peak memory of 56 containers of live runs" }
memoryPerQueuedTransaction: { value: 390B, uncertainty: 0.43, source: "measured: fitted to the peak memory of 56 containers of live runs" }
memoryBodyGarbage: { value: 6.05MB, uncertainty: 0.81, source: "measured: fitted to the peak memory of 56 containers of live runs" }
memoryLedgerGarbage: { value: 9.82MB, uncertainty: 0.57, source: "measured: fitted to the peak memory of 56 containers of live runs" }
memoryPerStatus: { value: 717B, uncertainty: 0.27, source: "measured: fitted to the peak memory of 56 containers of live runs" }
memoryPerBodyRate: { value: 1.4MB, uncertainty: 0.19, source: "measured: fitted to the peak memory of 56 containers of live runs" }
