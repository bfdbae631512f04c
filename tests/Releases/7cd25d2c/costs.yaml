name: costs
date: "2026-12-31"
machine: "2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.4.0"
kernel: { sha256PerByte: 3.26ns, copyPerByte: 0.0725ns, lookup: 23.7ns, verifyEd25519: 92.3us }
messageConstant: { value: 21.5us, uncertainty: 0.59, source: "measured: fitted to live reference networks" }
messagePerByte: { value: 0.738ns, uncertainty: 0.48, source: "measured: fitted to live reference networks" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 186us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 2.03, as fitted for Ed25519 in live networks" }
  ecdsa-p256: { value: 213us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 2.03, as fitted for Ed25519 in live networks" }
  ml-dsa-44: { value: 461us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 2.03, as fitted for Ed25519 in live networks" }
  ml-dsa-65: { value: 734us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 2.03, as fitted for Ed25519 in live networks" }
  ml-dsa-87: { value: 1.2ms, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 2.03, as fitted for Ed25519 in live networks" }
hashConstant: { value: 992ns, uncertainty: 0.22, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 6.38ns, uncertainty: 0.31, source: "measured: fitted to live reference networks" }
batchPerTransaction: { value: 436ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 500ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
contextSwitch: { value: 1.38us, uncertainty: 0.62, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 180us, uncertainty: 0.18, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 380MB/s, uncertainty: 0.2, source: "measured: 4 threads replace large files, and sync each piece" }
diskReadBandwidth: { value: 1.89GB/s, uncertainty: 0.29, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 77.6K/s, uncertainty: 0.39, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32
diskReadLatency: { value: 32.8us, uncertainty: 0.41, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 11.9us, uncertainty: 0.4, source: "measured: fitted to live reference networks" }
storeMissCpu: { value: 17us, uncertainty: 0.61, source: "measured: fitted to live reference networks" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 32.2ns, uncertainty: 0.91, source: "measured: fitted to live reference networks" }
storeCompressionRatio: 1
quantum: 1ms
wakeUp: { value: 27.8us, uncertainty: 0.9, source: "measured: fitted to live reference networks" }
coldWakeUp: { value: 418us, uncertainty: 0.48, source: "measured: fitted to live reference networks" }
wakeUpLatency: { value: 41.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
submission: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchConstant: { value: 17.4us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
entryConstant: { value: 26.6us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
handOver: { value: 36us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldHandOver: { value: 717us, uncertainty: 0.88, source: "measured: fitted to live reference networks" }
lookUpPerAccount: { value: 996ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
syncCpu: { value: 59.1us, uncertainty: 0.46, source: "measured: fitted to live reference networks" }
coldSync: { value: 261us, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
writePerByte: { value: 1.94ns, uncertainty: 0.28, source: "measured: fitted to live reference networks" }
diskSyncSpread: 0.11
diskSyncOvertaking: 0.0511
checkpointConstant: { value: 750us, uncertainty: 0.85, source: "measured: fitted to live reference networks" }
checkpointPerByte: { value: 9.23ns, uncertainty: 0.18, source: "measured: fitted to live reference networks" }
checkpointCopyPerByte: { value: 0.972ns, uncertainty: 0.8, source: "measured: fitted to live reference networks" }
flushPerByte: { value: 17.7ns, uncertainty: 0.54, source: "measured: fitted to live reference networks" }
storeWritePerAccount: { value: 4.19us, uncertainty: 0.26, source: "measured: fitted to live reference networks" }
idlePerProcess: { value: 20ms, uncertainty: 0.28, source: "measured: fitted to live reference networks" }
idlePerNode: { value: 2.62ms, uncertainty: 0.66, source: "measured: fitted to live reference networks" }
allocationPerMessage: { value: 843B, uncertainty: 0.4, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.43
allocationPerTransaction: { value: 23B, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
collection: { value: 4.15ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
startCpu: { value: 3.78s, uncertainty: 0.7, source: "measured: fitted to live reference networks" }
warmUpCpu: { value: 282ms, uncertainty: 0.46, source: "measured: fitted to live reference networks" }
compileCpu: { value: 669ms, uncertainty: 0.41, source: "measured: fitted to live reference networks" }
uncompiledPerMessage: { value: 34.4us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
driverIdle: { value: 31.5ms, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
driverPerSubmission: { value: 71.1us, uncertainty: 0.22, source: "measured: fitted to live reference networks" }
driverPerBatch: { value: 81.3us, uncertainty: 0.4, source: "measured: fitted to live reference networks" }
driverPerTransaction: { value: 669ns, uncertainty: 0.58, source: "measured: fitted to live reference networks" }
emulationPerMessage: { value: 7.2us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerTransaction: { value: 168us, uncertainty: 0.3, source: "measured: fitted to live reference networks" }
httpPerByte: { value: 3.62ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerTransaction: { value: 234us, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
grpcPerBatch: { value: 77.3us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerByte: { value: 2.16ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
requestWakeUp: { value: 106us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldRequest: { value: 417us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerRequest: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
statusPerTransaction: { value: 46.5ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
tlsPerRequest: { value: 8.38us, uncertainty: 0.64, source: "measured: what TLS adds to sending and receiving 256 B on this machine, minus its bytes; caches stay warm" }
tlsPerByte: { value: 0.633ns, uncertainty: 0.27, source: "measured: half of what TLS adds to sending and receiving 32 KiB on this machine" }
gatewayPerRequest: { value: 45us, uncertainty: 0.5, source: "reference: guess: one thread of HAProxy passed 11K submissions and as many questions a second" }
gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
allocationPerHttp: { value: 6460B, uncertainty: 0.43, source: "measured: fitted to live reference networks" }
allocationPerGrpc: { value: 9430B, uncertainty: 0.55, source: "measured: fitted to live reference networks" }
driverPerHttp: { value: 132us, uncertainty: 0.19, source: "measured: fitted to live reference networks" }
driverPerGrpc: { value: 237us, uncertainty: 0.21, source: "measured: fitted to live reference networks" }
driverPerGrpcBatch: { value: 109us, uncertainty: 0.62, source: "measured: fitted to live reference networks" }
driverWakeUp: { value: 598us, uncertainty: 0.55, source: "measured: fitted to live reference networks" }
queryPerAccount: { value: 179ns, uncertainty: 0.75, source: "measured: fitted to live reference networks" }
queryPerFrame: { value: 44.6us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
queryPerRequest: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerQuery: { value: 128us, uncertainty: 0.43, source: "measured: fitted to live reference networks" }
grpcPerQuery: { value: 203us, uncertainty: 0.36, source: "measured: fitted to live reference networks" }
grpcPerAccount: { value: 487ns, uncertainty: 0.76, source: "measured: fitted to live reference networks" }
driverPerQuery: { value: 218ns, uncertainty: 0.54, source: "measured: fitted to live reference networks" }
hostPerRead: { value: 16us, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
hostPerWrittenByte: { value: 1.42ns, uncertainty: 0.44, source: "measured: fitted to live reference networks" }
memoryPerProcess: { value: 58MB, uncertainty: 0.07, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerNode: { value: 1.66MB, uncertainty: 0.91, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerConnection: { value: 33.5KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerLogEntry: { value: 787B, uncertainty: 0.51, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerQueuedTransaction: { value: 24B, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryBodyGarbage: { value: 17.4MB, uncertainty: 0.48, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryLedgerGarbage: { value: 6.4MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerStatus: { value: 736B, uncertainty: 0.34, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerBodyRate: { value: 712KB, uncertainty: 0.63, source: "measured: fitted to the peak memory of 68 containers of live runs" }
