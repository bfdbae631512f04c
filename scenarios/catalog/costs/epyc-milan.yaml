# An AMD EPYC (Milan), as `aurigraph-sim calibrate` measured it on a shared virtual machine with two cores. The disk is that machine's;
# `epyc-milan-ssd` has a SATA SSD. Costs whose source begins with `reference` were not measured. They come from the reference table.
name: epyc-milan
date: "2027-01-04"
machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.6.0"
kernel: { sha256PerByte: 0.625ns, copyPerByte: 0.0284ns, lookup: 9.55ns, verifyEd25519: 60.2us }
machineSpeed: 0.846
machineSpeedSpread: 1.11
messageConstant: { value: 11.9us, uncertainty: 0.18, source: "measured: fitted to live reference networks" }
messagePerByte: { value: 0.267ns, uncertainty: 0.25, source: "measured: fitted to live reference networks; known only together with writePerByte" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 62.2us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.05, as fitted for Ed25519 in live networks" }
  ecdsa-p256: { value: 76.9us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.05, as fitted for Ed25519 in live networks" }
  ml-dsa-44: { value: 138us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.05, as fitted for Ed25519 in live networks" }
  ml-dsa-65: { value: 224us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.05, as fitted for Ed25519 in live networks" }
  ml-dsa-87: { value: 368us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.05, as fitted for Ed25519 in live networks" }
verifyGroupSpeedup: 6.6
hashConstant: { value: 135ns, uncertainty: 0.36, source: "measured: BLAKE3 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 0.594ns, uncertainty: 0.56, source: "measured: fitted to live reference networks" }
batchPerTransaction: { value: 61.9ns, uncertainty: 0.54, source: "measured: fitted to live reference networks; known only together with applyPerTransaction" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 124ns, uncertainty: 0.54, source: "measured: fitted to live reference networks" }
contextSwitch: { value: 1.82us, uncertainty: 0.59, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 161us, uncertainty: 0.14, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 704MB/s, uncertainty: 0.19, source: "measured: 4 threads replace large files, and sync each piece" }
diskReadBandwidth: { value: 3.62GB/s, uncertainty: 0.29, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 87K/s, uncertainty: 0.38, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32
diskReadLatency: { value: 25.8us, uncertainty: 0.33, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 3.02us, uncertainty: 0.51, source: "measured: fitted to live reference networks" }
storeMissCpu: { value: 15.4us, uncertainty: 0.33, source: "measured: fitted to live reference networks" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 16.7ns, uncertainty: 0.24, source: "measured: fitted to live reference networks" }
storeCompressionRatio: 1
quantum: 1ms
wakeUp: { value: 5.96us, uncertainty: 0.18, source: "measured: fitted to live reference networks; known only together with messageConstant" }
coldWakeUp: { value: 144us, uncertainty: 0.61, source: "measured: fitted to live reference networks" }
wakeUpLatency: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
submission: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchConstant: { value: 13.1us, uncertainty: 0.18, source: "measured: fitted to live reference networks; known only together with messageConstant" }
entryConstant: { value: 10.1us, uncertainty: 0.18, source: "measured: fitted to live reference networks; known only together with messageConstant" }
handOver: { value: 19.1us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldHandOver: { value: 230us, uncertainty: 0.61, source: "measured: fitted to live reference networks; known only together with coldWakeUp" }
lookUpPerAccount: { value: 560ns, uncertainty: 0.78, source: "measured: fitted to live reference networks" }
syncCpu: { value: 45.9us, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
coldSync: { value: 93.7us, uncertainty: 0.61, source: "measured: fitted to live reference networks" }
writePerByte: { value: 0.267ns, uncertainty: 0.25, source: "measured: fitted to live reference networks" }
diskSyncSpread: 0.0996
diskSyncOvertaking: 0.0799
checkpointConstant: { value: 370us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
checkpointPerByte: { value: 5.68ns, uncertainty: 0.17, source: "measured: fitted to live reference networks" }
checkpointCopyPerByte: { value: 0.42ns, uncertainty: 0.69, source: "measured: fitted to live reference networks" }
flushPerByte: { value: 6.69ns, uncertainty: 0.24, source: "measured: fitted to live reference networks; known only together with storeMergePerByte" }
storeWritePerAccount: { value: 1.67us, uncertainty: 0.27, source: "measured: fitted to live reference networks" }
idlePerProcess: { value: 13.3ms, uncertainty: 0.18, source: "measured: fitted to live reference networks" }
idlePerNode: { value: 2.67ms, uncertainty: 0.18, source: "measured: fitted to live reference networks; known only together with idlePerProcess" }
allocationPerMessage: { value: 1210B, uncertainty: 0.44, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.51
allocationPerTransaction: { value: 5B, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
collection: { value: 1.88ms, uncertainty: 0.51, source: "measured: fitted to live reference networks" }
startCpu: { value: 1.45s, uncertainty: 0.61, source: "measured: fitted to live reference networks" }
warmUpCpu: { value: 84.8ms, uncertainty: 0.52, source: "measured: fitted to live reference networks" }
compileCpu: { value: 149ms, uncertainty: 0.64, source: "measured: fitted to live reference networks" }
uncompiledPerMessage: { value: 28.4us, uncertainty: 0.4, source: "measured: fitted to live reference networks" }
driverIdle: { value: 20.6ms, uncertainty: 0.33, source: "measured: fitted to live reference networks" }
driverPerSubmission: { value: 34.3us, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
driverPerBatch: { value: 38.7us, uncertainty: 0.53, source: "measured: fitted to live reference networks" }
driverPerTransaction: { value: 130ns, uncertainty: 0.82, source: "measured: fitted to live reference networks" }
emulationPerMessage: { value: 2.95us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerTransaction: { value: 80.9us, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
httpPerByte: { value: 2.63ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerTransaction: { value: 106us, uncertainty: 0.24, source: "measured: fitted to live reference networks" }
grpcPerBatch: { value: 72.6us, uncertainty: 0.69, source: "measured: fitted to live reference networks" }
grpcPerByte: { value: 1.22ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
requestWakeUp: { value: 22.1us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldRequest: { value: 129us, uncertainty: 0.61, source: "measured: fitted to live reference networks; known only together with coldWakeUp" }
uncompiledPerRequest: { value: 114us, uncertainty: 0.4, source: "measured: fitted to live reference networks; known only together with uncompiledPerMessage" }
statusPerTransaction: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
tlsPerRequest: { value: 5.1us, uncertainty: 0.56, source: "measured: what TLS adds to sending and receiving 256 B on this machine, minus its bytes; caches stay warm" }
tlsPerByte: { value: 0.487ns, uncertainty: 0.26, source: "measured: half of what TLS adds to sending and receiving 32 KiB on this machine" }
gatewayPerRequest: { value: 45us, uncertainty: 0.5, source: "reference: guess: one thread of HAProxy passed 11K submissions and as many questions a second" }
gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
allocationPerHttp: { value: 5850B, uncertainty: 0.43, source: "measured: fitted to live reference networks" }
allocationPerGrpc: { value: 9340B, uncertainty: 0.49, source: "measured: fitted to live reference networks" }
driverPerHttp: { value: 70.1us, uncertainty: 0.19, source: "measured: fitted to live reference networks" }
driverPerGrpc: { value: 115us, uncertainty: 0.22, source: "measured: fitted to live reference networks" }
driverPerGrpcBatch: { value: 27.1us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
driverWakeUp: { value: 412us, uncertainty: 0.57, source: "measured: fitted to live reference networks" }
queryPerAccount: { value: 51.3ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
queryPerFrame: { value: 23.5us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
queryPerRequest: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerQuery: { value: 60.9us, uncertainty: 0.41, source: "measured: fitted to live reference networks" }
grpcPerQuery: { value: 98.2us, uncertainty: 0.35, source: "measured: fitted to live reference networks" }
grpcPerAccount: { value: 260ns, uncertainty: 0.73, source: "measured: fitted to live reference networks" }
driverPerQuery: { value: 67.4ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
hostPerRead: { value: 8.08us, uncertainty: 0.16, source: "measured: fitted to live reference networks" }
hostPerWrittenByte: { value: 0.627ns, uncertainty: 0.42, source: "measured: fitted to live reference networks" }
memoryPerProcess: { value: 63.1MB, uncertainty: 0.07, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerNode: { value: 1.74MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerConnection: { value: 61.5KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerLogEntry: { value: 1080B, uncertainty: 0.59, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerQueuedTransaction: { value: 0B, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryBodyGarbage: { value: 2.61MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryLedgerGarbage: { value: 1.47MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerStatus: { value: 839B, uncertainty: 0.27, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerBodyRate: { value: 5860B, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
