name: c3
date: "2027-01-02"
machine: "2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.5.0"
kernel: { sha256PerByte: 3.26ns, copyPerByte: 0.0723ns, lookup: 23.8ns, verifyEd25519: 92.2us }
machineSpeed: 0.547
machineSpeedSpread: 1.15
messageConstant: { value: 15.1us, uncertainty: 0.2, source: "measured: fitted to live reference networks" }
messagePerByte: { value: 0.264ns, uncertainty: 0.23, source: "measured: fitted to live reference networks; known only together with writePerByte" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 95us, uncertainty: 0.21, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.03, as fitted for Ed25519 in live networks" }
  ecdsa-p256: { value: 111us, uncertainty: 0.21, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.03, as fitted for Ed25519 in live networks" }
  ml-dsa-44: { value: 241us, uncertainty: 0.25, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.03, as fitted for Ed25519 in live networks" }
  ml-dsa-65: { value: 382us, uncertainty: 0.21, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.03, as fitted for Ed25519 in live networks" }
  ml-dsa-87: { value: 616us, uncertainty: 0.21, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.03, as fitted for Ed25519 in live networks" }
hashConstant: { value: 985ns, uncertainty: 0.73, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 3.22ns, uncertainty: 0.31, source: "measured: fitted to live reference networks" }
batchPerTransaction: { value: 164ns, uncertainty: 0.62, source: "measured: fitted to live reference networks; known only together with applyPerTransaction" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 329ns, uncertainty: 0.62, source: "measured: fitted to live reference networks" }
contextSwitch: { value: 1.39us, uncertainty: 0.66, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 154us, uncertainty: 0.2, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 428MB/s, uncertainty: 0.21, source: "measured: 4 threads replace large files, and sync each piece" }
diskReadBandwidth: { value: 1.93GB/s, uncertainty: 0.32, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 84.6K/s, uncertainty: 0.36, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32
diskReadLatency: { value: 29.8us, uncertainty: 0.34, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 5.22us, uncertainty: 0.44, source: "measured: fitted to live reference networks" }
storeMissCpu: { value: 24.4us, uncertainty: 0.3, source: "measured: fitted to live reference networks" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 22.9ns, uncertainty: 0.26, source: "measured: fitted to live reference networks" }
storeCompressionRatio: 1
quantum: 1ms
wakeUp: { value: 7.56us, uncertainty: 0.2, source: "measured: fitted to live reference networks; known only together with messageConstant" }
coldWakeUp: { value: 473us, uncertainty: 0.28, source: "measured: fitted to live reference networks" }
wakeUpLatency: { value: 39.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
submission: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchConstant: { value: 16.6us, uncertainty: 0.2, source: "measured: fitted to live reference networks; known only together with messageConstant" }
entryConstant: { value: 12.8us, uncertainty: 0.2, source: "measured: fitted to live reference networks; known only together with messageConstant" }
handOver: { value: 22.4us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldHandOver: { value: 757us, uncertainty: 0.28, source: "measured: fitted to live reference networks; known only together with coldWakeUp" }
lookUpPerAccount: { value: 891ns, uncertainty: 0.84, source: "measured: fitted to live reference networks" }
syncCpu: { value: 57.7us, uncertainty: 0.32, source: "measured: fitted to live reference networks" }
coldSync: { value: 185us, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
writePerByte: { value: 1.32ns, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
diskSyncSpread: 0.108
diskSyncOvertaking: 0.078
checkpointConstant: { value: 462us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
checkpointPerByte: { value: 6.8ns, uncertainty: 0.17, source: "measured: fitted to live reference networks" }
checkpointCopyPerByte: { value: 1.01ns, uncertainty: 0.52, source: "measured: fitted to live reference networks" }
flushPerByte: { value: 9.18ns, uncertainty: 0.26, source: "measured: fitted to live reference networks; known only together with storeMergePerByte" }
storeWritePerAccount: { value: 3.2us, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
idlePerProcess: { value: 18.7ms, uncertainty: 0.16, source: "measured: fitted to live reference networks" }
idlePerNode: { value: 3.74ms, uncertainty: 0.16, source: "measured: fitted to live reference networks; known only together with idlePerProcess" }
allocationPerMessage: { value: 1010B, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.32
allocationPerTransaction: { value: 62B, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
collection: { value: 3.1ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
startCpu: { value: 2.37s, uncertainty: 0.62, source: "measured: fitted to live reference networks" }
warmUpCpu: { value: 193ms, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
compileCpu: { value: 183ms, uncertainty: 0.71, source: "measured: fitted to live reference networks" }
uncompiledPerMessage: { value: 42.4us, uncertainty: 0.42, source: "measured: fitted to live reference networks" }
driverIdle: { value: 36.4ms, uncertainty: 0.19, source: "measured: fitted to live reference networks" }
driverPerSubmission: { value: 56.3us, uncertainty: 0.24, source: "measured: fitted to live reference networks" }
driverPerBatch: { value: 62.1us, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
driverPerTransaction: { value: 318ns, uncertainty: 0.58, source: "measured: fitted to live reference networks" }
emulationPerMessage: { value: 10.9us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerTransaction: { value: 132us, uncertainty: 0.18, source: "measured: fitted to live reference networks" }
httpPerByte: { value: 3.54ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerTransaction: { value: 145us, uncertainty: 0.18, source: "measured: fitted to live reference networks; known only together with httpPerTransaction" }
grpcPerBatch: { value: 81.8us, uncertainty: 0.82, source: "measured: fitted to live reference networks" }
grpcPerByte: { value: 3.34ns, uncertainty: 0.64, source: "measured: fitted to live reference networks" }
requestWakeUp: { value: 44.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldRequest: { value: 426us, uncertainty: 0.28, source: "measured: fitted to live reference networks; known only together with coldWakeUp" }
uncompiledPerRequest: { value: 170us, uncertainty: 0.42, source: "measured: fitted to live reference networks; known only together with uncompiledPerMessage" }
statusPerTransaction: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
tlsPerRequest: { value: 7.83us, uncertainty: 0.8, source: "measured: what TLS adds to sending and receiving 256 B on this machine, minus its bytes; caches stay warm" }
tlsPerByte: { value: 0.626ns, uncertainty: 0.29, source: "measured: half of what TLS adds to sending and receiving 32 KiB on this machine" }
gatewayPerRequest: { value: 45us, uncertainty: 0.5, source: "reference: guess: one thread of HAProxy passed 11K submissions and as many questions a second" }
gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
allocationPerHttp: { value: 6320B, uncertainty: 0.38, source: "measured: fitted to live reference networks" }
allocationPerGrpc: { value: 8940B, uncertainty: 0.43, source: "measured: fitted to live reference networks" }
driverPerHttp: { value: 91.9us, uncertainty: 0.17, source: "measured: fitted to live reference networks" }
driverPerGrpc: { value: 167us, uncertainty: 0.18, source: "measured: fitted to live reference networks" }
driverPerGrpcBatch: { value: 22.6us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
driverWakeUp: { value: 906us, uncertainty: 0.33, source: "measured: fitted to live reference networks" }
queryPerAccount: { value: 39.5ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
queryPerFrame: { value: 52.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
queryPerRequest: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerQuery: { value: 68.7us, uncertainty: 0.46, source: "measured: fitted to live reference networks" }
grpcPerQuery: { value: 151us, uncertainty: 0.33, source: "measured: fitted to live reference networks" }
grpcPerAccount: { value: 280ns, uncertainty: 0.92, source: "measured: fitted to live reference networks" }
driverPerQuery: { value: 91.8ns, uncertainty: 0.79, source: "measured: fitted to live reference networks" }
hostPerRead: { value: 13.5us, uncertainty: 0.15, source: "measured: fitted to live reference networks" }
hostPerWrittenByte: { value: 0.907ns, uncertainty: 0.31, source: "measured: fitted to live reference networks" }
memoryPerProcess: { value: 59.2MB, uncertainty: 0.07, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerNode: { value: 1.33MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerConnection: { value: 52KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerLogEntry: { value: 973B, uncertainty: 0.52, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerQueuedTransaction: { value: 0B, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryBodyGarbage: { value: 8.4MB, uncertainty: 0.89, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryLedgerGarbage: { value: 1.55MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerStatus: { value: 971B, uncertainty: 0.29, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerBodyRate: { value: 196KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
