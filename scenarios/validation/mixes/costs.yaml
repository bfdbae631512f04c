name: costs
date: "2026-12-31"
machine: "2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.4.0"
kernel: { sha256PerByte: 3.28ns, copyPerByte: 0.0754ns, lookup: 24.5ns, verifyEd25519: 92.8us }
messageConstant: { value: 20.8us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
messagePerByte: { value: 0.0349ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 188us, uncertainty: 0.89, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 2.05, as fitted for Ed25519 in live networks" }
  ecdsa-p256: { value: 221us, uncertainty: 0.89, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 2.05, as fitted for Ed25519 in live networks" }
  ml-dsa-44: { value: 481us, uncertainty: 0.89, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 2.05, as fitted for Ed25519 in live networks" }
  ml-dsa-65: { value: 740us, uncertainty: 0.89, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 2.05, as fitted for Ed25519 in live networks" }
  ml-dsa-87: { value: 1.23ms, uncertainty: 0.89, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 2.05, as fitted for Ed25519 in live networks" }
hashConstant: { value: 983ns, uncertainty: 0.42, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 3.09ns, uncertainty: 0.12, source: "measured: SHA-256 of 256 KiB" }
batchPerTransaction: { value: 1.03us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 417ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
contextSwitch: { value: 1.21us, uncertainty: 0.7, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 206us, uncertainty: 0.22, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 262MB/s, uncertainty: 0.46, source: "measured: 32 MiB appended and synced" }
diskReadBandwidth: { value: 1.55GB/s, uncertainty: 0.31, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 68.2K/s, uncertainty: 0.45, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32
diskReadLatency: { value: 36us, uncertainty: 0.49, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 6.71us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
storeMissCpu: { value: 29.8us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 37.1ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with flushPerByte" }
storeCompressionRatio: 1
quantum: 1ms
wakeUp: { value: 21.8us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldWakeUp: { value: 534us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
wakeUpLatency: { value: 4.46us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
submission: { value: 2.8us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchConstant: { value: 4.26us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
entryConstant: { value: 7.99us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
handOver: { value: 33.8us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldHandOver: { value: 729us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
lookUpPerAccount: { value: 1.22us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
syncCpu: { value: 58.5us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldSync: { value: 228us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
writePerByte: { value: 1.03ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
diskSyncSpread: 0.149
checkpointConstant: { value: 977us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
checkpointPerByte: { value: 8.15ns, uncertainty: 0.65, source: "measured: fitted to live reference networks" }
checkpointCopyPerByte: { value: 1.07ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
flushPerByte: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with storeMergePerByte" }
storeWritePerAccount: { value: 3.66us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
idlePerProcess: { value: 25.7ms, uncertainty: 0.9, source: "measured: fitted to live reference networks" }
idlePerNode: { value: 19.2us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
allocationPerMessage: { value: 906B, uncertainty: 0.4, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.23
allocationPerTransaction: { value: 63B, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
collection: { value: 5.15ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
startCpu: { value: 1.99s, uncertainty: 0.66, source: "measured: fitted to live reference networks" }
warmUpCpu: { value: 1.12s, uncertainty: 0.69, source: "measured: fitted to live reference networks" }
compileCpu: { value: 2.35s, uncertainty: 0.45, source: "measured: fitted to live reference networks" }
uncompiledPerMessage: { value: 25.3us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
driverIdle: { value: 31.8ms, uncertainty: 0.27, source: "measured: fitted to live reference networks" }
driverPerSubmission: { value: 63.9us, uncertainty: 0.26, source: "measured: fitted to live reference networks" }
driverPerBatch: { value: 73.6us, uncertainty: 0.43, source: "measured: fitted to live reference networks" }
driverPerTransaction: { value: 342ns, uncertainty: 0.87, source: "measured: fitted to live reference networks" }
emulationPerMessage: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerTransaction: { value: 131us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerByte: { value: 4.24ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerTransaction: { value: 146us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerBatch: { value: 31.6us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerByte: { value: 2.55ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
requestWakeUp: { value: 28.3us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldRequest: { value: 647us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerRequest: { value: 15.3us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
statusPerTransaction: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
tlsPerRequest: { value: 7.65us, uncertainty: 0.95, source: "measured: what TLS adds to sending and receiving 256 B on this machine, minus its bytes; caches stay warm" }
tlsPerByte: { value: 0.608ns, uncertainty: 0.35, source: "measured: half of what TLS adds to sending and receiving 32 KiB on this machine" }
gatewayPerRequest: { value: 45us, uncertainty: 0.5, source: "reference: guess: one thread of HAProxy passed 11K submissions and as many questions a second" }
gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
allocationPerHttp: { value: 6470B, uncertainty: 0.4, source: "measured: fitted to live reference networks" }
allocationPerGrpc: { value: 8260B, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
driverPerHttp: { value: 119us, uncertainty: 0.2, source: "measured: fitted to live reference networks" }
driverPerGrpc: { value: 202us, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
driverPerGrpcBatch: { value: 39.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
driverWakeUp: { value: 1.23ms, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
queryPerAccount: { value: 92.8ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
queryPerFrame: { value: 41us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
queryPerRequest: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerQuery: { value: 114us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerQuery: { value: 201us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerAccount: { value: 371ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
driverPerQuery: { value: 151ns, uncertainty: 0.7, source: "measured: fitted to live reference networks" }
hostPerRead: { value: 17.3us, uncertainty: 0.65, source: "measured: fitted to live reference networks" }
hostPerWrittenByte: { value: 1.64ns, uncertainty: 0.75, source: "measured: fitted to live reference networks" }
memoryPerProcess: { value: 56.6MB, uncertainty: 0.06, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerNode: { value: 2.04MB, uncertainty: 0.7, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerConnection: { value: 36.7KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerLogEntry: { value: 812B, uncertainty: 0.5, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerQueuedTransaction: { value: 15B, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryBodyGarbage: { value: 9.8MB, uncertainty: 0.83, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryLedgerGarbage: { value: 7.33MB, uncertainty: 0.91, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerStatus: { value: 880B, uncertainty: 0.34, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerBodyRate: { value: 1.45MB, uncertainty: 0.4, source: "measured: fitted to the peak memory of 68 containers of live runs" }
