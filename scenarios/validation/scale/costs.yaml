name: costs
date: "2026-12-31"
machine: "2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.4.0"
kernel: { sha256PerByte: 5.31ns, copyPerByte: 0.0954ns, lookup: 31.4ns, verifyEd25519: 150us }
messageConstant: { value: 22.4us, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with entryConstant" }
messagePerByte: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 201us, uncertainty: 0.95, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.39, as fitted for Ed25519 in live networks" }
  ecdsa-p256: { value: 264us, uncertainty: 0.95, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.39, as fitted for Ed25519 in live networks" }
  ml-dsa-44: { value: 587us, uncertainty: 0.95, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.39, as fitted for Ed25519 in live networks" }
  ml-dsa-65: { value: 916us, uncertainty: 0.95, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.39, as fitted for Ed25519 in live networks" }
  ml-dsa-87: { value: 1.46ms, uncertainty: 0.95, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.39, as fitted for Ed25519 in live networks" }
hashConstant: { value: 1.77us, uncertainty: 0.36, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 5.23ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchPerTransaction: { value: 99ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 182ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
contextSwitch: { value: 2.56us, uncertainty: 0.74, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 287us, uncertainty: 0.13, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 294MB/s, uncertainty: 0.23, source: "measured: 4 threads replace large files, and sync each piece" }
diskReadBandwidth: { value: 1.51GB/s, uncertainty: 0.33, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 54.6K/s, uncertainty: 0.33, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32
diskReadLatency: { value: 46.6us, uncertainty: 0.33, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 7.85us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
storeMissCpu: { value: 28.3us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 59.6ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
storeCompressionRatio: 1
quantum: 1ms
wakeUp: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldWakeUp: { value: 566us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
wakeUpLatency: { value: 78.5us, uncertainty: 0.83, source: "measured: fitted to live reference networks" }
submission: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchConstant: { value: 30.3us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
entryConstant: { value: 4.02us, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with messageConstant" }
handOver: { value: 24.2us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldHandOver: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
lookUpPerAccount: { value: 1.25us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
syncCpu: { value: 84.1us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldSync: { value: 244us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
writePerByte: { value: 1.49ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
diskSyncSpread: 0.129
diskSyncOvertaking: 0.0667
checkpointConstant: { value: 1.31ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
checkpointPerByte: { value: 7.68ns, uncertainty: 0.83, source: "measured: fitted to live reference networks" }
checkpointCopyPerByte: { value: 0.607ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
flushPerByte: { value: 0.712ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
storeWritePerAccount: { value: 3.79us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
idlePerProcess: { value: 25.5ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
idlePerNode: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
allocationPerMessage: { value: 963B, uncertainty: 0.4, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.12
allocationPerTransaction: { value: 0B, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
collection: { value: 4.93ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
startCpu: { value: 3.99s, uncertainty: 0.6, source: "measured: fitted to live reference networks" }
warmUpCpu: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
compileCpu: { value: 2.09s, uncertainty: 0.31, source: "measured: fitted to live reference networks" }
uncompiledPerMessage: { value: 60.6us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
driverIdle: { value: 40.7ms, uncertainty: 0.35, source: "measured: fitted to live reference networks" }
driverPerSubmission: { value: 85us, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
driverPerBatch: { value: 86us, uncertainty: 0.64, source: "measured: fitted to live reference networks" }
driverPerTransaction: { value: 143ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
emulationPerMessage: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerTransaction: { value: 128us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerByte: { value: 5ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerTransaction: { value: 96.5us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerBatch: { value: 10.1us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerByte: { value: 0.975ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
requestWakeUp: { value: 57.1us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldRequest: { value: 549us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerRequest: { value: 356us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
statusPerTransaction: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
tlsPerRequest: { value: 9.86us, uncertainty: 0.95, source: "measured: what TLS adds to sending and receiving 256 B on this machine, minus its bytes; caches stay warm" }
tlsPerByte: { value: 0.941ns, uncertainty: 0.39, source: "measured: half of what TLS adds to sending and receiving 32 KiB on this machine" }
gatewayPerRequest: { value: 45us, uncertainty: 0.5, source: "reference: guess: one thread of HAProxy passed 11K submissions and as many questions a second" }
gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
allocationPerHttp: { value: 6670B, uncertainty: 0.42, source: "measured: fitted to live reference networks" }
allocationPerGrpc: { value: 6820B, uncertainty: 0.53, source: "measured: fitted to live reference networks" }
driverPerHttp: { value: 124us, uncertainty: 0.31, source: "measured: fitted to live reference networks" }
driverPerGrpc: { value: 215us, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
driverPerGrpcBatch: { value: 35.1us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
driverWakeUp: { value: 1.15ms, uncertainty: 0.6, source: "measured: fitted to live reference networks" }
queryPerAccount: { value: 140ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
queryPerFrame: { value: 46.4us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
queryPerRequest: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerQuery: { value: 123us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerQuery: { value: 212us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerAccount: { value: 510ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
driverPerQuery: { value: 199ns, uncertainty: 0.92, source: "measured: fitted to live reference networks" }
hostPerRead: { value: 19.5us, uncertainty: 0.15, source: "measured: fitted to live reference networks" }
hostPerWrittenByte: { value: 0.863ns, uncertainty: 0.35, source: "measured: fitted to live reference networks" }
memoryPerProcess: { value: 56.7MB, uncertainty: 0.06, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerNode: { value: 1.73MB, uncertainty: 0.82, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerConnection: { value: 45.9KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerLogEntry: { value: 856B, uncertainty: 0.63, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerQueuedTransaction: { value: 0B, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryBodyGarbage: { value: 16.5MB, uncertainty: 0.47, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryLedgerGarbage: { value: 7.59MB, uncertainty: 0.92, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerStatus: { value: 1030B, uncertainty: 0.35, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerBodyRate: { value: 791KB, uncertainty: 0.55, source: "measured: fitted to the peak memory of 68 containers of live runs" }
