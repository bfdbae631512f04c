name: costs
date: "2026-12-29"
machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.3.0"
kernel: { sha256PerByte: 0.652ns, copyPerByte: 0.0355ns, lookup: 10.1ns, verifyEd25519: 62.2us }
messageConstant: { value: 18us, uncertainty: 0.66, source: "measured: fitted to live reference networks" }
messagePerByte: { value: 0.256ns, uncertainty: 0.54, source: "measured: fitted to live reference networks" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 108us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.79, as fitted for Ed25519 in live networks" }
  ecdsa-p256: { value: 133us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.79, as fitted for Ed25519 in live networks" }
  ml-dsa-44: { value: 242us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.79, as fitted for Ed25519 in live networks" }
  ml-dsa-65: { value: 393us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.79, as fitted for Ed25519 in live networks" }
  ml-dsa-87: { value: 649us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.79, as fitted for Ed25519 in live networks" }
hashConstant: { value: 481ns, uncertainty: 0.34, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 0.632ns, uncertainty: 0.05, source: "measured: SHA-256 of 256 KiB" }
batchPerTransaction: { value: 374ns, uncertainty: 0.93, source: "measured: fitted to live reference networks" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 346ns, uncertainty: 0.43, source: "measured: fitted to live reference networks" }
contextSwitch: { value: 1.8us, uncertainty: 0.64, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 248us, uncertainty: 0.15, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 946MB/s, uncertainty: 0.24, source: "measured: 32 MiB written and synced" }
diskReadBandwidth: { value: 2.54GB/s, uncertainty: 0.33, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 69.9K/s, uncertainty: 0.34, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32
diskReadLatency: { value: 37.4us, uncertainty: 0.45, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 8.21us, uncertainty: 0.35, source: "measured: fitted to live reference networks" }
storeMissCpu: { value: 35.5us, uncertainty: 0.31, source: "measured: fitted to live reference networks" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 13.7ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
storeCompressionRatio: 1
quantum: 1ms
wakeUp: { value: 15.4us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldWakeUp: { value: 361us, uncertainty: 0.51, source: "measured: fitted to live reference networks" }
wakeUpLatency: { value: 13.5us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
submission: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchConstant: { value: 8.12us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
entryConstant: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
handOver: { value: 15.1us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldHandOver: { value: 499us, uncertainty: 0.63, source: "measured: fitted to live reference networks" }
lookUpPerAccount: { value: 747ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
syncCpu: { value: 64.6us, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
coldSync: { value: 218us, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
writePerByte: { value: 1.21ns, uncertainty: 0.25, source: "measured: fitted to live reference networks" }
diskSyncSpread: 0.111
checkpointConstant: { value: 592us, uncertainty: 0.93, source: "measured: fitted to live reference networks" }
checkpointPerByte: { value: 7.02ns, uncertainty: 0.18, source: "measured: fitted to live reference networks" }
checkpointCopyPerByte: { value: 0.427ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
flushPerByte: { value: 12.3ns, uncertainty: 0.54, source: "measured: fitted to live reference networks" }
storeWritePerAccount: { value: 2.93us, uncertainty: 0.26, source: "measured: fitted to live reference networks" }
idlePerProcess: { value: 25.4ms, uncertainty: 0.21, source: "measured: fitted to live reference networks" }
idlePerNode: { value: 2.74ms, uncertainty: 0.53, source: "measured: fitted to live reference networks" }
allocationPerMessage: { value: 1KB, uncertainty: 0.32, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.32
allocationPerTransaction: { value: 33B, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
collection: { value: 2.45ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
startCpu: { value: 1.52s, uncertainty: 0.7, source: "measured: fitted to live reference networks" }
warmUpCpu: { value: 1.19s, uncertainty: 0.2, source: "measured: fitted to live reference networks" }
compileCpu: { value: 4.74ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerMessage: { value: 64us, uncertainty: 0.53, source: "measured: fitted to live reference networks" }
driverIdle: { value: 29.9ms, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
driverPerSubmission: { value: 60.6us, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
driverPerBatch: { value: 47.4us, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
driverPerTransaction: { value: 242ns, uncertainty: 0.67, source: "measured: fitted to live reference networks" }
emulationPerMessage: { value: 41us, uncertainty: 0.61, source: "measured: fitted to live reference networks" }
httpPerTransaction: { value: 129us, uncertainty: 0.26, source: "measured: fitted to live reference networks" }
httpPerByte: { value: 4.03ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerTransaction: { value: 163us, uncertainty: 0.32, source: "measured: fitted to live reference networks" }
grpcPerBatch: { value: 47us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerByte: { value: 3.09ns, uncertainty: 0.81, source: "measured: fitted to live reference networks" }
requestWakeUp: { value: 23.9us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldRequest: { value: 977us, uncertainty: 0.78, source: "measured: fitted to live reference networks" }
uncompiledPerRequest: { value: 48.6us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
statusPerTransaction: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
tlsPerRequest: { value: 5.06us, uncertainty: 0.86, source: "measured: what TLS adds to sending and receiving 256 B on this machine, minus its bytes; caches stay warm" }
tlsPerByte: { value: 0.492ns, uncertainty: 0.44, source: "measured: half of what TLS adds to sending and receiving 32 KiB on this machine" }
gatewayPerRequest: { value: 45us, uncertainty: 0.5, source: "reference: guess: one thread of HAProxy passed 11K submissions and as many questions a second" }
gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
allocationPerHttp: { value: 6620B, uncertainty: 0.36, source: "measured: fitted to live reference networks" }
allocationPerGrpc: { value: 9190B, uncertainty: 0.51, source: "measured: fitted to live reference networks" }
driverPerHttp: { value: 115us, uncertainty: 0.2, source: "measured: fitted to live reference networks" }
driverPerGrpc: { value: 155us, uncertainty: 0.29, source: "measured: fitted to live reference networks" }
driverPerGrpcBatch: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
driverWakeUp: { value: 923us, uncertainty: 0.39, source: "measured: fitted to live reference networks" }
hostPerRead: { value: 16us, uncertainty: 0.16, source: "measured: fitted to live reference networks" }
hostPerWrittenByte: { value: 0.326ns, uncertainty: 0.78, source: "measured: fitted to live reference networks" }
memoryPerProcess: { value: 53.8MB, uncertainty: 0.06, source: "measured: fitted to the peak memory of 60 containers of live runs" }
memoryPerNode: { value: 3.82MB, uncertainty: 0.35, source: "measured: fitted to the peak memory of 60 containers of live runs" }
memoryPerConnection: { value: 37.4KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 60 containers of live runs" }
memoryPerLogEntry: { value: 708B, uncertainty: 0.41, source: "measured: fitted to the peak memory of 60 containers of live runs" }
memoryPerQueuedTransaction: { value: 594B, uncertainty: 0.35, source: "measured: fitted to the peak memory of 60 containers of live runs" }
memoryBodyGarbage: { value: 5.9MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 60 containers of live runs" }
memoryLedgerGarbage: { value: 4.56MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 60 containers of live runs" }
memoryPerStatus: { value: 591B, uncertainty: 0.27, source: "measured: fitted to the peak memory of 60 containers of live runs" }
memoryPerBodyRate: { value: 1.75MB, uncertainty: 0.16, source: "measured: fitted to the peak memory of 60 containers of live runs" }
