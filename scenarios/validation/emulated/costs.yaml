# One calibration of the test machine, during which other guests took CPU time. The last four costs are those of `unknown-disk`.
# Costs whose source begins with `reference` were not measured here. They come from the reference table.
name: costs
date: "2027-01-01"
machine: "2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.5.0"
kernel: { sha256PerByte: 3.27ns, copyPerByte: 0.0727ns, lookup: 25.1ns, verifyEd25519: 92.5us }
machineSpeed: 0.336
machineSpeedSpread: 1.3
messageConstant: { value: 13.8us, uncertainty: 0.9, source: "measured: fitted to live reference networks; known only together with entryConstant" }
messagePerByte: { value: 0.202ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 164us, uncertainty: 0.23, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.76, as fitted for Ed25519 in live networks" }
  ecdsa-p256: { value: 198us, uncertainty: 0.27, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.76, as fitted for Ed25519 in live networks" }
  ml-dsa-44: { value: 243us, uncertainty: 0.58, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.76, as fitted for Ed25519 in live networks" }
  ml-dsa-65: { value: 667us, uncertainty: 0.23, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.76, as fitted for Ed25519 in live networks" }
  ml-dsa-87: { value: 713us, uncertainty: 0.43, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.76, as fitted for Ed25519 in live networks" }
hashConstant: { value: 990ns, uncertainty: 0.42, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 4.23ns, uncertainty: 0.45, source: "measured: fitted to live reference networks" }
batchPerTransaction: { value: 144ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 845ns, uncertainty: 0.72, source: "measured: fitted to live reference networks" }
contextSwitch: { value: 1.51us, uncertainty: 0.74, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskReadBandwidth: { value: 1.43GB/s, uncertainty: 0.39, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskQueueDepth: 32
storeReadCpu: { value: 7us, uncertainty: 0.59, source: "measured: fitted to live reference networks" }
storeMissCpu: { value: 36.8us, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 35.9ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
storeCompressionRatio: 1
quantum: 1ms
wakeUp: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldWakeUp: { value: 556us, uncertainty: 0.4, source: "measured: fitted to live reference networks" }
wakeUpLatency: { value: 193us, uncertainty: 0.7, source: "measured: fitted to live reference networks" }
submission: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchConstant: { value: 24.4us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
entryConstant: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with messageConstant" }
handOver: { value: 33.6us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldHandOver: { value: 790us, uncertainty: 0.88, source: "measured: fitted to live reference networks" }
lookUpPerAccount: { value: 1.38us, uncertainty: 0.89, source: "measured: fitted to live reference networks" }
syncCpu: { value: 52.8us, uncertainty: 0.6, source: "measured: fitted to live reference networks" }
coldSync: { value: 320us, uncertainty: 0.38, source: "measured: fitted to live reference networks" }
writePerByte: { value: 1.63ns, uncertainty: 0.38, source: "measured: fitted to live reference networks" }
diskSyncSpread: 0.334
diskSyncOvertaking: 0.0891
checkpointConstant: { value: 902us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
checkpointPerByte: { value: 9.06ns, uncertainty: 0.21, source: "measured: fitted to live reference networks" }
checkpointCopyPerByte: { value: 0.772ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
flushPerByte: { value: 11.8ns, uncertainty: 0.91, source: "measured: fitted to live reference networks" }
storeWritePerAccount: { value: 4.22us, uncertainty: 0.28, source: "measured: fitted to live reference networks" }
idlePerProcess: { value: 23.8ms, uncertainty: 0.35, source: "measured: fitted to live reference networks" }
idlePerNode: { value: 5.42ms, uncertainty: 0.42, source: "measured: fitted to live reference networks" }
allocationPerMessage: { value: 682B, uncertainty: 0.49, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.41
allocationPerTransaction: { value: 34B, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
collection: { value: 5.76ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
startCpu: { value: 3.64s, uncertainty: 0.66, source: "measured: fitted to live reference networks" }
warmUpCpu: { value: 122ms, uncertainty: 0.65, source: "measured: fitted to live reference networks" }
compileCpu: { value: 542ms, uncertainty: 0.35, source: "measured: fitted to live reference networks" }
uncompiledPerMessage: { value: 78.3us, uncertainty: 0.53, source: "measured: fitted to live reference networks" }
driverIdle: { value: 59.4ms, uncertainty: 0.26, source: "measured: fitted to live reference networks" }
driverPerSubmission: { value: 75.2us, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
driverPerBatch: { value: 52.8us, uncertainty: 0.79, source: "measured: fitted to live reference networks" }
driverPerTransaction: { value: 306ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
emulationPerMessage: { value: 50.5us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerTransaction: { value: 168us, uncertainty: 0.35, source: "measured: fitted to live reference networks" }
httpPerByte: { value: 4.98ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerTransaction: { value: 131us, uncertainty: 0.68, source: "measured: fitted to live reference networks" }
grpcPerBatch: { value: 60us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
grpcPerByte: { value: 3.06ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
requestWakeUp: { value: 80.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldRequest: { value: 476us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerRequest: { value: 279us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
statusPerTransaction: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
tlsPerRequest: { value: 5.75us, uncertainty: 0.92, source: "measured: what TLS adds to sending and receiving 256 B on this machine, minus its bytes; caches stay warm" }
tlsPerByte: { value: 0.47ns, uncertainty: 0.95, source: "measured: half of what TLS adds to sending and receiving 32 KiB on this machine" }
gatewayPerRequest: { value: 45us, uncertainty: 0.5, source: "reference: guess: one thread of HAProxy passed 11K submissions and as many questions a second" }
gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
allocationPerHttp: { value: 6540B, uncertainty: 0.42, source: "measured: fitted to live reference networks" }
allocationPerGrpc: { value: 7070B, uncertainty: 0.52, source: "measured: fitted to live reference networks" }
driverPerHttp: { value: 131us, uncertainty: 0.27, source: "measured: fitted to live reference networks" }
driverPerGrpc: { value: 200us, uncertainty: 0.3, source: "measured: fitted to live reference networks" }
driverPerGrpcBatch: { value: 88.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
driverWakeUp: { value: 919us, uncertainty: 0.68, source: "measured: fitted to live reference networks" }
queryPerAccount: { value: 64.8ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
queryPerFrame: { value: 56.1us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
queryPerRequest: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
httpPerQuery: { value: 87.1us, uncertainty: 0.47, source: "measured: fitted to live reference networks" }
grpcPerQuery: { value: 164us, uncertainty: 0.38, source: "measured: fitted to live reference networks" }
grpcPerAccount: { value: 419ns, uncertainty: 0.73, source: "measured: fitted to live reference networks" }
driverPerQuery: { value: 181ns, uncertainty: 0.8, source: "measured: fitted to live reference networks" }
hostPerRead: { value: 19.9us, uncertainty: 0.26, source: "measured: fitted to live reference networks" }
hostPerWrittenByte: { value: 1.98ns, uncertainty: 0.31, source: "measured: fitted to live reference networks" }
memoryPerProcess: { value: 57.3MB, uncertainty: 0.06, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerNode: { value: 1.88MB, uncertainty: 0.76, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerConnection: { value: 48.3KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerLogEntry: { value: 685B, uncertainty: 0.75, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerQueuedTransaction: { value: 8B, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryBodyGarbage: { value: 14.2MB, uncertainty: 0.51, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryLedgerGarbage: { value: 6.78MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerStatus: { value: 960B, uncertainty: 0.37, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerBodyRate: { value: 729KB, uncertainty: 0.57, source: "measured: fitted to the peak memory of 68 containers of live runs" }
diskBandwidth: { value: 500MB/s, range: [150MB/s, 3GB/s], source: "guess: the source names no disk; from a busy SATA SSD to NVMe" }
diskReadIops: { value: 90K/s, range: [20K/s, 500K/s], source: "guess: the source names no disk; from a busy SATA SSD to NVMe" }
diskReadLatency: { value: 100us, range: [60us, 200us], source: "guess: the source names no disk; from NVMe to a busy SATA SSD" }
diskSyncLatency: { value: 200us, range: [30us, 2ms], source: "guess: the source names no disk; from one with a protected cache to one without" }
