name: costs
date: "2026-12-28"
machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.3.0"
kernel: { sha256PerByte: 0.635ns, copyPerByte: 0.0319ns, lookup: 9.91ns, verifyEd25519: 60.7us }
messageConstant: { value: 14.6us, uncertainty: 0.63, source: "measured: fitted to live reference networks" }
messagePerByte: { value: 0.431ns, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 74.1us, uncertainty: 0.3, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.23, as fitted for Ed25519 in live networks" }
  ecdsa-p256: { value: 91us, uncertainty: 0.2, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.23, as fitted for Ed25519 in live networks" }
  ml-dsa-44: { value: 166us, uncertainty: 0.29, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.23, as fitted for Ed25519 in live networks" }
  ml-dsa-65: { value: 268us, uncertainty: 0.28, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.23, as fitted for Ed25519 in live networks" }
  ml-dsa-87: { value: 442us, uncertainty: 0.27, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.23, as fitted for Ed25519 in live networks" }
hashConstant: { value: 419ns, uncertainty: 0.59, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 0.627ns, uncertainty: 0.03, source: "measured: SHA-256 of 256 KiB" }
batchPerTransaction: { value: 525ns, uncertainty: 0.92, source: "measured: fitted to live reference networks" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 194ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
contextSwitch: { value: 1.82us, uncertainty: 0.61, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 254us, uncertainty: 0.16, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 1.07GB/s, uncertainty: 0.26, source: "measured: 32 MiB written and synced" }
diskReadBandwidth: { value: 2.48GB/s, uncertainty: 0.35, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 71.4K/s, uncertainty: 0.45, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32
diskReadLatency: { value: 37us, uncertainty: 0.43, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 3.83us, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with storeWritePerAccount" }
storeMissCpu: { value: 34.3us, uncertainty: 0.25, source: "measured: fitted to live reference networks" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 16.1ns, uncertainty: 0.31, source: "measured: CPU time of a RocksDB compaction that merges 12500 accounts into 100000, per byte written" }
storeCompressionRatio: 1
quantum: 1ms
wakeUp: { value: 4.86us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldWakeUp: { value: 276us, uncertainty: 0.52, source: "measured: fitted to live reference networks" }
wakeUpLatency: { value: 8.31us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
submission: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchConstant: { value: 10.2us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
entryConstant: { value: 7.79us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
handOver: { value: 37.6us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldHandOver: { value: 111us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
lookUpPerAccount: { value: 1.36us, uncertainty: 0.83, source: "measured: fitted to live reference networks" }
syncCpu: { value: 39.7us, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
coldSync: { value: 148us, uncertainty: 0.62, source: "measured: fitted to live reference networks" }
writePerByte: { value: 2.14ns, uncertainty: 0.52, source: "measured: fitted to live reference networks" }
diskSyncSpread: 0.107
checkpointConstant: { value: 1.03ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
checkpointPerByte: { value: 6.39ns, uncertainty: 0.44, source: "measured: fitted to live reference networks" }
checkpointCopyPerByte: { value: 0.484ns, uncertainty: 0.73, source: "measured: fitted to live reference networks" }
flushPerByte: { value: 5.62ns, uncertainty: 0.91, source: "measured: fitted to live reference networks" }
storeWritePerAccount: { value: 4.59us, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with storeReadCpu" }
idlePerProcess: { value: 15.5ms, uncertainty: 0.29, source: "measured: fitted to live reference networks" }
idlePerNode: { value: 1.74ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
allocationPerMessage: { value: 906B, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.24
allocationPerTransaction: { value: 109B, uncertainty: 0.93, source: "measured: fitted to live reference networks" }
collection: { value: 1.59ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
startCpu: { value: 1.14s, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
warmUpCpu: { value: 896ms, uncertainty: 0.17, source: "measured: fitted to live reference networks" }
compileCpu: { value: 68.7ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerMessage: { value: 57.1us, uncertainty: 0.45, source: "measured: fitted to live reference networks" }
driverIdle: { value: 26.5ms, uncertainty: 0.29, source: "measured: fitted to live reference networks" }
driverPerSubmission: { value: 39.8us, uncertainty: 0.38, source: "measured: fitted to live reference networks" }
driverPerBatch: { value: 48.9us, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
driverPerTransaction: { value: 732ns, uncertainty: 0.55, source: "measured: fitted to live reference networks" }
emulationPerMessage: { value: 32.6us, uncertainty: 0.74, source: "measured: fitted to live reference networks" }
httpPerTransaction: { value: 73.3us, uncertainty: 0.25, source: "measured: fitted to live reference networks" }
httpPerByte: { value: 4.55ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerTransaction: { value: 74.5us, uncertainty: 0.24, source: "measured: fitted to live reference networks" }
grpcPerBatch: { value: 66us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerByte: { value: 3.7ns, uncertainty: 0.65, source: "measured: fitted to live reference networks" }
requestWakeUp: { value: 59.6us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldRequest: { value: 153us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerRequest: { value: 96.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
statusPerTransaction: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
tlsPerRequest: { value: 10us, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
tlsPerByte: { value: 1ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
gatewayPerRequest: { value: 45us, uncertainty: 0.5, source: "reference: guess: one thread of HAProxy passed 11K submissions and as many questions a second" }
gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
allocationPerHttp: { value: 6290B, uncertainty: 0.47, source: "measured: fitted to live reference networks" }
allocationPerGrpc: { value: 7730B, uncertainty: 0.48, source: "measured: fitted to live reference networks" }
driverPerHttp: { value: 54.8us, uncertainty: 0.32, source: "measured: fitted to live reference networks" }
driverPerGrpc: { value: 74.6us, uncertainty: 0.32, source: "measured: fitted to live reference networks" }
driverPerGrpcBatch: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
driverWakeUp: { value: 127us, uncertainty: 0.69, source: "measured: fitted to live reference networks" }
memoryPerProcess: { value: 54.8MB, uncertainty: 0.08, source: "measured: fitted to the peak memory of 51 containers of live runs" }
memoryPerNode: { value: 2.85MB, uncertainty: 0.55, source: "measured: fitted to the peak memory of 51 containers of live runs" }
memoryPerConnection: { value: 78.9KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 51 containers of live runs" }
memoryPerLogEntry: { value: 612B, uncertainty: 0.56, source: "measured: fitted to the peak memory of 51 containers of live runs" }
memoryPerQueuedTransaction: { value: 670B, uncertainty: 0.38, source: "measured: fitted to the peak memory of 51 containers of live runs" }
memoryBodyGarbage: { value: 13.8MB, uncertainty: 0.38, source: "measured: fitted to the peak memory of 51 containers of live runs" }
memoryLedgerGarbage: { value: 13.4MB, uncertainty: 0.57, source: "measured: fitted to the peak memory of 51 containers of live runs" }
memoryPerStatus: { value: 1260B, uncertainty: 0.25, source: "measured: fitted to the peak memory of 51 containers of live runs" }
