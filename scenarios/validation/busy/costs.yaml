name: c1
date: "2027-01-01"
machine: "2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.5.0"
kernel: { sha256PerByte: 3.28ns, copyPerByte: 0.072ns, lookup: 24.3ns, verifyEd25519: 92.7us }
machineSpeed: 0.348
machineSpeedSpread: 1.32
messageConstant: { value: 15.2us, uncertainty: 0.24, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
messagePerByte: { value: 0.257ns, uncertainty: 0.32, source: "measured: fitted to live reference networks; known only together with writePerByte; times 1.05 for busy siblings" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 157us, uncertainty: 0.25, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.71, as fitted for Ed25519 in live networks; times 1.05 for busy siblings" }
  ecdsa-p256: { value: 204us, uncertainty: 0.2, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.71, as fitted for Ed25519 in live networks; times 1.05 for busy siblings" }
  ml-dsa-44: { value: 415us, uncertainty: 0.24, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.71, as fitted for Ed25519 in live networks; times 1.05 for busy siblings" }
  ml-dsa-65: { value: 705us, uncertainty: 0.2, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.71, as fitted for Ed25519 in live networks; times 1.05 for busy siblings" }
  ml-dsa-87: { value: 1.06ms, uncertainty: 0.2, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.71, as fitted for Ed25519 in live networks; times 1.05 for busy siblings" }
hashConstant: { value: 1.15us, uncertainty: 0.32, source: "measured: SHA-256 of 256 B minus its bytes, in one process; times 1.05 for busy siblings" }
hashPerByte: { value: 4.33ns, uncertainty: 0.34, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
batchPerTransaction: { value: 272ns, uncertainty: 0.6, source: "measured: fitted to live reference networks; known only together with applyPerTransaction; times 1.05 for busy siblings" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 545ns, uncertainty: 0.6, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
contextSwitch: { value: 1.17us, uncertainty: 0.7, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 224us, uncertainty: 0.21, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 339MB/s, uncertainty: 0.22, source: "measured: 4 threads replace large files, and sync each piece" }
diskReadBandwidth: { value: 1.7GB/s, uncertainty: 0.32, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 67.7K/s, uncertainty: 0.38, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32
diskReadLatency: { value: 38.8us, uncertainty: 0.36, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 4.88us, uncertainty: 0.63, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
storeMissCpu: { value: 29.6us, uncertainty: 0.33, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 30.9ns, uncertainty: 0.29, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
storeCompressionRatio: 1
quantum: 1ms
wakeUp: { value: 7.62us, uncertainty: 0.24, source: "measured: fitted to live reference networks; known only together with messageConstant; times 1.05 for busy siblings" }
coldWakeUp: { value: 523us, uncertainty: 0.33, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
wakeUpLatency: { value: 23.5us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
submission: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
batchConstant: { value: 16.8us, uncertainty: 0.24, source: "measured: fitted to live reference networks; known only together with messageConstant; times 1.05 for busy siblings" }
entryConstant: { value: 13us, uncertainty: 0.24, source: "measured: fitted to live reference networks; known only together with messageConstant; times 1.05 for busy siblings" }
handOver: { value: 34.8us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
coldHandOver: { value: 837us, uncertainty: 0.33, source: "measured: fitted to live reference networks; known only together with coldWakeUp; times 1.05 for busy siblings" }
lookUpPerAccount: { value: 427ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
syncCpu: { value: 58.5us, uncertainty: 0.4, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
coldSync: { value: 272us, uncertainty: 0.34, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
writePerByte: { value: 1.28ns, uncertainty: 0.32, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
diskSyncSpread: 0.167
diskSyncOvertaking: 0.0812
checkpointConstant: { value: 857us, uncertainty: 0.91, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
checkpointPerByte: { value: 8.89ns, uncertainty: 0.18, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
checkpointCopyPerByte: { value: 1.55ns, uncertainty: 0.49, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
flushPerByte: { value: 12.3ns, uncertainty: 0.29, source: "measured: fitted to live reference networks; known only together with storeMergePerByte; times 1.05 for busy siblings" }
storeWritePerAccount: { value: 4.37us, uncertainty: 0.24, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
idlePerProcess: { value: 23.6ms, uncertainty: 0.19, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
idlePerNode: { value: 4.73ms, uncertainty: 0.19, source: "measured: fitted to live reference networks; known only together with idlePerProcess; times 1.05 for busy siblings" }
allocationPerMessage: { value: 736B, uncertainty: 0.44, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.39
allocationPerTransaction: { value: 66B, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
collection: { value: 4.04ms, uncertainty: 0.51, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
startCpu: { value: 3.24s, uncertainty: 0.63, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
warmUpCpu: { value: 86.5ms, uncertainty: 0.8, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
compileCpu: { value: 501ms, uncertainty: 0.31, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
uncompiledPerMessage: { value: 64.2us, uncertainty: 0.36, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
driverIdle: { value: 46.8ms, uncertainty: 0.27, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
driverPerSubmission: { value: 73.4us, uncertainty: 0.33, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
driverPerBatch: { value: 69.3us, uncertainty: 0.61, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
driverPerTransaction: { value: 469ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
emulationPerMessage: { value: 39.4us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
httpPerTransaction: { value: 146us, uncertainty: 0.27, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
httpPerByte: { value: 5.34ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
grpcPerTransaction: { value: 163us, uncertainty: 0.43, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
grpcPerBatch: { value: 58.2us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
grpcPerByte: { value: 3.07ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
requestWakeUp: { value: 83.9us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
coldRequest: { value: 309us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
uncompiledPerRequest: { value: 257us, uncertainty: 0.36, source: "measured: fitted to live reference networks; known only together with uncompiledPerMessage; times 1.05 for busy siblings" }
statusPerTransaction: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
tlsPerRequest: { value: 8.18us, uncertainty: 0.91, source: "measured: what TLS adds to sending and receiving 256 B on this machine, minus its bytes; caches stay warm; times 1.05 for busy siblings" }
tlsPerByte: { value: 0.605ns, uncertainty: 0.61, source: "measured: half of what TLS adds to sending and receiving 32 KiB on this machine; times 1.05 for busy siblings" }
gatewayPerRequest: { value: 45us, uncertainty: 0.5, source: "reference: guess: one thread of HAProxy passed 11K submissions and as many questions a second" }
gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
allocationPerHttp: { value: 6490B, uncertainty: 0.39, source: "measured: fitted to live reference networks" }
allocationPerGrpc: { value: 8140B, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
driverPerHttp: { value: 129us, uncertainty: 0.25, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
driverPerGrpc: { value: 229us, uncertainty: 0.27, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
driverPerGrpcBatch: { value: 64.8us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
driverWakeUp: { value: 772us, uncertainty: 0.69, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
queryPerAccount: { value: 122ns, uncertainty: 0.91, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
queryPerFrame: { value: 40.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
queryPerRequest: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
httpPerQuery: { value: 102us, uncertainty: 0.44, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
grpcPerQuery: { value: 193us, uncertainty: 0.32, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
grpcPerAccount: { value: 516ns, uncertainty: 0.6, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
driverPerQuery: { value: 186ns, uncertainty: 0.77, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
hostPerRead: { value: 17.4us, uncertainty: 0.16, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
hostPerWrittenByte: { value: 1.46ns, uncertainty: 0.26, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
memoryPerProcess: { value: 56.8MB, uncertainty: 0.09, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerNode: { value: 2.49MB, uncertainty: 0.88, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerConnection: { value: 12.7KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerLogEntry: { value: 929B, uncertainty: 0.71, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerQueuedTransaction: { value: 0B, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryBodyGarbage: { value: 16.9MB, uncertainty: 0.63, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryLedgerGarbage: { value: 1.15MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerStatus: { value: 1060B, uncertainty: 0.42, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerBodyRate: { value: 380KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
