# CPU time of each operation on one core of this machine, and speed of its disk. Written by `aurigraph-sim calibrate`.
# Costs whose source begins with `reference` were not measured here. They come from the reference table.
name: restart-costs
date: "2027-01-03"
machine: "2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.5.0"
kernel: { sha256PerByte: 3.26ns, copyPerByte: 0.0726ns, lookup: 23.8ns, verifyEd25519: 92.4us }
machineSpeed: 0.333
machineSpeedSpread: 1.58
messageConstant: { value: 15.4us, uncertainty: 0.27, source: "measured: fitted to live reference networks" }
messagePerByte: { value: 0.302ns, uncertainty: 0.29, source: "measured: fitted to live reference networks; known only together with writePerByte" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 158us, uncertainty: 0.23, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.72, as fitted for Ed25519 in live networks" }
  ecdsa-p256: { value: 185us, uncertainty: 0.23, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.72, as fitted for Ed25519 in live networks" }
  ml-dsa-44: { value: 399us, uncertainty: 0.23, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.72, as fitted for Ed25519 in live networks" }
  ml-dsa-65: { value: 633us, uncertainty: 0.23, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.72, as fitted for Ed25519 in live networks" }
  ml-dsa-87: { value: 1.03ms, uncertainty: 0.23, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.72, as fitted for Ed25519 in live networks" }
hashConstant: { value: 374ns, uncertainty: 0.25, source: "measured: BLAKE3 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 0.429ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchPerTransaction: { value: 201ns, uncertainty: 0.44, source: "measured: fitted to live reference networks; known only together with applyPerTransaction" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 402ns, uncertainty: 0.44, source: "measured: fitted to live reference networks" }
contextSwitch: { value: 1.28us, uncertainty: 0.69, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 166us, uncertainty: 0.22, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 421MB/s, uncertainty: 0.25, source: "measured: 4 threads replace large files, and sync each piece" }
diskReadBandwidth: { value: 2.03GB/s, uncertainty: 0.37, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 87.9K/s, uncertainty: 0.31, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32
diskReadLatency: { value: 28.6us, uncertainty: 0.3, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 9.1us, uncertainty: 0.41, source: "measured: fitted to live reference networks" }
storeMissCpu: { value: 32.7us, uncertainty: 0.4, source: "measured: fitted to live reference networks" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 33.8ns, uncertainty: 0.31, source: "measured: fitted to live reference networks" }
storeCompressionRatio: 1
quantum: 1ms
wakeUp: { value: 7.68us, uncertainty: 0.27, source: "measured: fitted to live reference networks; known only together with messageConstant" }
coldWakeUp: { value: 622us, uncertainty: 0.32, source: "measured: fitted to live reference networks" }
wakeUpLatency: { value: 35.8us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
submission: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchConstant: { value: 16.9us, uncertainty: 0.27, source: "measured: fitted to live reference networks; known only together with messageConstant" }
entryConstant: { value: 13us, uncertainty: 0.27, source: "measured: fitted to live reference networks; known only together with messageConstant" }
handOver: { value: 26us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldHandOver: { value: 995us, uncertainty: 0.32, source: "measured: fitted to live reference networks; known only together with coldWakeUp" }
lookUpPerAccount: { value: 630ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
syncCpu: { value: 41.7us, uncertainty: 0.55, source: "measured: fitted to live reference networks" }
coldSync: { value: 362us, uncertainty: 0.29, source: "measured: fitted to live reference networks" }
writePerByte: { value: 1.51ns, uncertainty: 0.29, source: "measured: fitted to live reference networks" }
diskSyncSpread: 0.119
diskSyncOvertaking: 0.0843
checkpointConstant: { value: 594us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
checkpointPerByte: { value: 8.77ns, uncertainty: 0.21, source: "measured: fitted to live reference networks" }
checkpointCopyPerByte: { value: 0.61ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
flushPerByte: { value: 13.5ns, uncertainty: 0.31, source: "measured: fitted to live reference networks; known only together with storeMergePerByte" }
storeWritePerAccount: { value: 4.34us, uncertainty: 0.26, source: "measured: fitted to live reference networks" }
idlePerProcess: { value: 24.4ms, uncertainty: 0.21, source: "measured: fitted to live reference networks" }
idlePerNode: { value: 4.87ms, uncertainty: 0.21, source: "measured: fitted to live reference networks; known only together with idlePerProcess" }
allocationPerMessage: { value: 799B, uncertainty: 0.41, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.2
allocationPerTransaction: { value: 58B, uncertainty: 0.54, source: "measured: fitted to live reference networks" }
collection: { value: 4.52ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
startCpu: { value: 3.69s, uncertainty: 0.68, source: "measured: fitted to live reference networks" }
warmUpCpu: { value: 0.2s, uncertainty: 0.43, source: "measured: fitted to live reference networks" }
compileCpu: { value: 444ms, uncertainty: 0.44, source: "measured: fitted to live reference networks" }
uncompiledPerMessage: { value: 62us, uncertainty: 0.42, source: "measured: fitted to live reference networks" }
driverIdle: { value: 49.2ms, uncertainty: 0.28, source: "measured: fitted to live reference networks" }
driverPerSubmission: { value: 75.6us, uncertainty: 0.33, source: "measured: fitted to live reference networks" }
driverPerBatch: { value: 60.9us, uncertainty: 0.65, source: "measured: fitted to live reference networks" }
driverPerTransaction: { value: 445ns, uncertainty: 0.75, source: "measured: fitted to live reference networks" }
emulationPerMessage: { value: 33.8us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerTransaction: { value: 175us, uncertainty: 0.3, source: "measured: fitted to live reference networks" }
httpPerByte: { value: 4.69ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerTransaction: { value: 177us, uncertainty: 0.39, source: "measured: fitted to live reference networks" }
grpcPerBatch: { value: 66.9us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerByte: { value: 3.14ns, uncertainty: 0.87, source: "measured: fitted to live reference networks" }
requestWakeUp: { value: 84.3us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldRequest: { value: 560us, uncertainty: 0.32, source: "measured: fitted to live reference networks; known only together with coldWakeUp" }
uncompiledPerRequest: { value: 248us, uncertainty: 0.42, source: "measured: fitted to live reference networks; known only together with uncompiledPerMessage" }
statusPerTransaction: { value: 139ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
tlsPerRequest: { value: 7.51us, uncertainty: 0.76, source: "measured: what TLS adds to sending and receiving 256 B on this machine, minus its bytes; caches stay warm" }
tlsPerByte: { value: 0.629ns, uncertainty: 0.29, source: "measured: half of what TLS adds to sending and receiving 32 KiB on this machine" }
gatewayPerRequest: { value: 45us, uncertainty: 0.5, source: "reference: guess: one thread of HAProxy passed 11K submissions and as many questions a second" }
gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
allocationPerHttp: { value: 6630B, uncertainty: 0.38, source: "measured: fitted to live reference networks" }
allocationPerGrpc: { value: 8210B, uncertainty: 0.44, source: "measured: fitted to live reference networks" }
driverPerHttp: { value: 131us, uncertainty: 0.26, source: "measured: fitted to live reference networks" }
driverPerGrpc: { value: 223us, uncertainty: 0.25, source: "measured: fitted to live reference networks" }
driverPerGrpcBatch: { value: 59.3us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
driverWakeUp: { value: 1.08ms, uncertainty: 0.58, source: "measured: fitted to live reference networks" }
queryPerAccount: { value: 59.2ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
queryPerFrame: { value: 47.3us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
queryPerRequest: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerQuery: { value: 112us, uncertainty: 0.52, source: "measured: fitted to live reference networks" }
grpcPerQuery: { value: 175us, uncertainty: 0.38, source: "measured: fitted to live reference networks" }
grpcPerAccount: { value: 397ns, uncertainty: 0.88, source: "measured: fitted to live reference networks" }
driverPerQuery: { value: 129ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
hostPerRead: { value: 15.6us, uncertainty: 0.18, source: "measured: fitted to live reference networks" }
hostPerWrittenByte: { value: 1.28ns, uncertainty: 0.21, source: "measured: fitted to live reference networks" }
memoryPerProcess: { value: 57.7MB, uncertainty: 0.09, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerNode: { value: 2.42MB, uncertainty: 0.93, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerConnection: { value: 17KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerLogEntry: { value: 999B, uncertainty: 0.64, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerQueuedTransaction: { value: 0B, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryBodyGarbage: { value: 3.03MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryLedgerGarbage: { value: 0B, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerStatus: { value: 1030B, uncertainty: 0.42, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerBodyRate: { value: 363KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
