name: costs
date: "2027-01-05"
machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.6.0"
kernel: { sha256PerByte: 0.5ns, copyPerByte: 0.0181ns, lookup: 7.02ns, verifyEd25519: 37.9us }
machineSpeed: 1.29
machineSpeedSpread: 1.08
messageConstant: { value: 7.74us, uncertainty: 0.2, source: "measured: fitted to live reference networks" }
messagePerByte: { value: 0.273ns, uncertainty: 0.25, source: "measured: fitted to live reference networks; known only together with writePerByte" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 41us, uncertainty: 0.24, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.09, as fitted for Ed25519 in live networks" }
  ecdsa-p256: { value: 48.7us, uncertainty: 0.24, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.09, as fitted for Ed25519 in live networks" }
  ml-dsa-44: { value: 87.1us, uncertainty: 0.24, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.09, as fitted for Ed25519 in live networks" }
  ml-dsa-65: { value: 139us, uncertainty: 0.24, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.09, as fitted for Ed25519 in live networks" }
  ml-dsa-87: { value: 226us, uncertainty: 0.24, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.09, as fitted for Ed25519 in live networks" }
verifyGroupSpeedup: 6.45
hashConstant: { value: 334ns, uncertainty: 0.21, source: "measured: BLAKE3 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 0.1ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchPerTransaction: { value: 44.2ns, uncertainty: 0.5, source: "measured: fitted to live reference networks; known only together with applyPerTransaction" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 88.4ns, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
contextSwitch: { value: 1.36us, uncertainty: 0.59, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 178us, uncertainty: 0.08, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 2.83GB/s, uncertainty: 0.24, source: "measured: 4 threads replace large files, and sync each piece" }
diskReadBandwidth: { value: 6.11GB/s, uncertainty: 0.3, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 93.3K/s, uncertainty: 0.32, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32
diskReadLatency: { value: 37us, uncertainty: 0.33, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 2.56us, uncertainty: 0.56, source: "measured: fitted to live reference networks" }
storeMissCpu: { value: 10.1us, uncertainty: 0.4, source: "measured: fitted to live reference networks" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 17ns, uncertainty: 0.21, source: "measured: fitted to live reference networks" }
storeMergePerRecordByte: { value: 2.54ns, uncertainty: 0.3, source: "measured: CPU time of a RocksDB compaction that merges 1562 records into 12500, per byte written" }
storeCompressionRatio: 1
quantum: 1ms
wakeUp: { value: 3.87us, uncertainty: 0.2, source: "measured: fitted to live reference networks; known only together with messageConstant" }
coldWakeUp: { value: 303us, uncertainty: 0.28, source: "measured: fitted to live reference networks" }
wakeUpLatency: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
submission: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchConstant: { value: 8.51us, uncertainty: 0.2, source: "measured: fitted to live reference networks; known only together with messageConstant" }
entryConstant: { value: 6.58us, uncertainty: 0.2, source: "measured: fitted to live reference networks; known only together with messageConstant" }
handOver: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldHandOver: { value: 485us, uncertainty: 0.28, source: "measured: fitted to live reference networks; known only together with coldWakeUp" }
lookUpPerAccount: { value: 566ns, uncertainty: 0.6, source: "measured: fitted to live reference networks" }
syncCpu: { value: 47us, uncertainty: 0.36, source: "measured: fitted to live reference networks" }
coldSync: { value: 138us, uncertainty: 0.43, source: "measured: fitted to live reference networks" }
writePerByte: { value: 0.273ns, uncertainty: 0.25, source: "measured: fitted to live reference networks" }
diskSyncSpread: 0.131
diskSyncOvertaking: 0.343
checkpointConstant: { value: 200us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
checkpointPerByte: { value: 1.71ns, uncertainty: 0.25, source: "measured: fitted to live reference networks" }
checkpointCopyPerByte: { value: 0.508ns, uncertainty: 0.49, source: "measured: fitted to live reference networks" }
flushPerByte: { value: 6.81ns, uncertainty: 0.21, source: "measured: fitted to live reference networks; known only together with storeMergePerByte" }
storeWritePerAccount: { value: 790ns, uncertainty: 0.33, source: "measured: fitted to live reference networks" }
idlePerProcess: { value: 11.2ms, uncertainty: 0.21, source: "measured: fitted to live reference networks" }
idlePerNode: { value: 2.24ms, uncertainty: 0.21, source: "measured: fitted to live reference networks; known only together with idlePerProcess" }
allocationPerMessage: { value: 1220B, uncertainty: 0.41, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.64
allocationPerTransaction: { value: 8B, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
collection: { value: 1.78ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
startCpu: { value: 1.14s, uncertainty: 0.61, source: "measured: fitted to live reference networks" }
warmUpCpu: { value: 186ms, uncertainty: 0.29, source: "measured: fitted to live reference networks" }
compileCpu: { value: 94.9ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerMessage: { value: 19.9us, uncertainty: 0.68, source: "measured: fitted to live reference networks" }
driverIdle: { value: 22.6ms, uncertainty: 0.19, source: "measured: fitted to live reference networks" }
driverPerSubmission: { value: 32.1us, uncertainty: 0.24, source: "measured: fitted to live reference networks" }
driverPerBatch: { value: 33.9us, uncertainty: 0.35, source: "measured: fitted to live reference networks" }
driverPerTransaction: { value: 163ns, uncertainty: 0.42, source: "measured: fitted to live reference networks" }
emulationPerMessage: { value: 23.6us, uncertainty: 0.68, source: "measured: fitted to live reference networks" }
httpPerTransaction: { value: 40.1us, uncertainty: 0.25, source: "measured: fitted to live reference networks" }
httpPerByte: { value: 5.82ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerTransaction: { value: 76.6us, uncertainty: 0.26, source: "measured: fitted to live reference networks" }
grpcPerBatch: { value: 47.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerByte: { value: 0.328ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
requestWakeUp: { value: 22.4us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldRequest: { value: 273us, uncertainty: 0.28, source: "measured: fitted to live reference networks; known only together with coldWakeUp" }
uncompiledPerRequest: { value: 79.7us, uncertainty: 0.68, source: "measured: fitted to live reference networks; known only together with uncompiledPerMessage" }
statusPerTransaction: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
tlsPerRequest: { value: 2.71us, uncertainty: 0.56, source: "measured: what TLS adds to sending and receiving 256 B on this machine, minus its bytes; caches stay warm" }
tlsPerByte: { value: 0.27ns, uncertainty: 0.26, source: "measured: half of what TLS adds to sending and receiving 32 KiB on this machine" }
gatewayPerRequest: { value: 45us, uncertainty: 0.5, source: "reference: guess: one thread of HAProxy passed 11K submissions and as many questions a second" }
gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
allocationPerHttp: { value: 5640B, uncertainty: 0.45, source: "measured: fitted to live reference networks" }
allocationPerGrpc: { value: 9150B, uncertainty: 0.51, source: "measured: fitted to live reference networks" }
driverPerHttp: { value: 37.4us, uncertainty: 0.14, source: "measured: fitted to live reference networks" }
driverPerGrpc: { value: 80.1us, uncertainty: 0.16, source: "measured: fitted to live reference networks" }
driverPerGrpcBatch: { value: 18.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
driverWakeUp: { value: 546us, uncertainty: 0.27, source: "measured: fitted to live reference networks" }
queryPerAccount: { value: 27.9ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
queryPerFrame: { value: 24.6us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
queryPerRequest: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerQuery: { value: 35.1us, uncertainty: 0.61, source: "measured: fitted to live reference networks" }
grpcPerQuery: { value: 57.4us, uncertainty: 0.49, source: "measured: fitted to live reference networks" }
grpcPerAccount: { value: 217ns, uncertainty: 0.77, source: "measured: fitted to live reference networks" }
driverPerQuery: { value: 50.7ns, uncertainty: 0.73, source: "measured: fitted to live reference networks" }
hostPerRead: { value: 248ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
hostPerWrittenByte: { value: 0.474ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
memoryPerProcess: { value: 64.5MB, uncertainty: 0.07, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerNode: { value: 1.86MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerConnection: { value: 54.9KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerLogEntry: { value: 996B, uncertainty: 0.43, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerQueuedTransaction: { value: 0B, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryBodyGarbage: { value: 7.99MB, uncertainty: 0.75, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryLedgerGarbage: { value: 0B, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerStatus: { value: 868B, uncertainty: 0.25, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerBodyRate: { value: 40.1KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
