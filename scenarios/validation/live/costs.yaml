name: costs
date: "2026-12-28"
machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.3.0"
kernel: { sha256PerByte: 0.669ns, copyPerByte: 0.0349ns, lookup: 11ns, verifyEd25519: 66.7us }
messageConstant: { value: 18.4us, uncertainty: 0.64, source: "measured: fitted to live reference networks" }
messagePerByte: { value: 0.462ns, uncertainty: 0.33, source: "measured: fitted to live reference networks" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 91.6us, uncertainty: 0.23, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.45, as fitted for Ed25519 in live networks" }
  ecdsa-p256: { value: 113us, uncertainty: 0.23, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.45, as fitted for Ed25519 in live networks" }
  ml-dsa-44: { value: 212us, uncertainty: 0.26, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.45, as fitted for Ed25519 in live networks" }
  ml-dsa-65: { value: 335us, uncertainty: 0.26, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.45, as fitted for Ed25519 in live networks" }
  ml-dsa-87: { value: 551us, uncertainty: 0.23, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.45, as fitted for Ed25519 in live networks" }
hashConstant: { value: 430ns, uncertainty: 0.38, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 0.647ns, uncertainty: 0.03, source: "measured: SHA-256 of 256 KiB" }
batchPerTransaction: { value: 219ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 308ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
contextSwitch: { value: 1.84us, uncertainty: 0.61, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 347us, uncertainty: 0.39, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 719MB/s, uncertainty: 0.24, source: "measured: 32 MiB written and synced" }
diskReadBandwidth: { value: 2.12GB/s, uncertainty: 0.47, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 53.2K/s, uncertainty: 0.56, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32
diskReadLatency: { value: 45.9us, uncertainty: 0.62, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 5.91us, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with storeWritePerAccount" }
storeMissCpu: { value: 51.1us, uncertainty: 0.25, source: "measured: fitted to live reference networks" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 23.7ns, uncertainty: 0.35, source: "measured: CPU time of a RocksDB compaction that merges 12500 accounts into 100000, per byte written" }
storeCompressionRatio: 1
quantum: 1ms
wakeUp: { value: 9.42us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldWakeUp: { value: 387us, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
wakeUpLatency: { value: 23.6us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
submission: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchConstant: { value: 24.6us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
entryConstant: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
handOver: { value: 22.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldHandOver: { value: 335us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
lookUpPerAccount: { value: 2.24us, uncertainty: 0.68, source: "measured: fitted to live reference networks" }
syncCpu: { value: 57.8us, uncertainty: 0.42, source: "measured: fitted to live reference networks" }
coldSync: { value: 216us, uncertainty: 0.57, source: "measured: fitted to live reference networks" }
writePerByte: { value: 1.25ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
diskSyncSpread: 0.35
checkpointConstant: { value: 874us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
checkpointPerByte: { value: 8.04ns, uncertainty: 0.46, source: "measured: fitted to live reference networks" }
checkpointCopyPerByte: { value: 0.891ns, uncertainty: 0.63, source: "measured: fitted to live reference networks" }
flushPerByte: { value: 6.95ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
storeWritePerAccount: { value: 4.67us, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with storeReadCpu" }
idlePerProcess: { value: 23ms, uncertainty: 0.26, source: "measured: fitted to live reference networks" }
idlePerNode: { value: 1.4ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
allocationPerMessage: { value: 941B, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.2
allocationPerTransaction: { value: 102B, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
collection: { value: 2.11ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
startCpu: { value: 1.22s, uncertainty: 0.78, source: "measured: fitted to live reference networks" }
warmUpCpu: { value: 1.1s, uncertainty: 0.19, source: "measured: fitted to live reference networks" }
compileCpu: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerMessage: { value: 54us, uncertainty: 0.65, source: "measured: fitted to live reference networks" }
driverIdle: { value: 30ms, uncertainty: 0.31, source: "measured: fitted to live reference networks" }
driverPerSubmission: { value: 59.4us, uncertainty: 0.32, source: "measured: fitted to live reference networks" }
driverPerBatch: { value: 62.1us, uncertainty: 0.53, source: "measured: fitted to live reference networks" }
driverPerTransaction: { value: 543ns, uncertainty: 0.88, source: "measured: fitted to live reference networks" }
emulationPerMessage: { value: 39us, uncertainty: 0.82, source: "measured: fitted to live reference networks" }
httpPerTransaction: { value: 121us, uncertainty: 0.28, source: "measured: fitted to live reference networks" }
httpPerByte: { value: 4.79ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerTransaction: { value: 94.3us, uncertainty: 0.28, source: "measured: fitted to live reference networks" }
grpcPerBatch: { value: 64.2us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerByte: { value: 2.84ns, uncertainty: 0.94, source: "measured: fitted to live reference networks" }
requestWakeUp: { value: 77.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldRequest: { value: 317us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerRequest: { value: 179us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
statusPerTransaction: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
tlsPerRequest: { value: 10us, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
tlsPerByte: { value: 1ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
gatewayPerRequest: { value: 45us, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
allocationPerHttp: { value: 6470B, uncertainty: 0.49, source: "measured: fitted to live reference networks" }
allocationPerGrpc: { value: 7920B, uncertainty: 0.49, source: "measured: fitted to live reference networks" }
driverPerHttp: { value: 93.3us, uncertainty: 0.35, source: "measured: fitted to live reference networks" }
driverPerGrpc: { value: 87.9us, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
driverPerGrpcBatch: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with driverWakeUp" }
driverWakeUp: { value: 151us, uncertainty: 0.82, source: "measured: fitted to live reference networks; known only together with driverPerGrpcBatch" }
memoryPerProcess: { value: 54.8MB, uncertainty: 0.09, source: "measured: fitted to the peak memory of 51 containers of live runs" }
memoryPerNode: { value: 3.27MB, uncertainty: 0.56, source: "measured: fitted to the peak memory of 51 containers of live runs" }
memoryPerConnection: { value: 64.6KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 51 containers of live runs" }
memoryPerLogEntry: { value: 651B, uncertainty: 0.6, source: "measured: fitted to the peak memory of 51 containers of live runs" }
memoryPerQueuedTransaction: { value: 809B, uncertainty: 0.38, source: "measured: fitted to the peak memory of 51 containers of live runs" }
memoryBodyGarbage: { value: 14.2MB, uncertainty: 0.41, source: "measured: fitted to the peak memory of 51 containers of live runs" }
memoryLedgerGarbage: { value: 11MB, uncertainty: 0.75, source: "measured: fitted to the peak memory of 51 containers of live runs" }
memoryPerStatus: { value: 759B, uncertainty: 0.36, source: "measured: fitted to the peak memory of 51 containers of live runs" }
