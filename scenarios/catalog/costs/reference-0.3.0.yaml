# The reference table of release 0.3.0, commit 83907880. Scenarios pin it and golden files refer to it, so it must never change.
name: reference-0-3-0
date: "2026-12-26"
machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.2.0"
kernel: { sha256PerByte: 0.568ns, copyPerByte: 0.0233ns, lookup: 8.86ns, verifyEd25519: 55.1us }
messageConstant: { value: 13.4us, uncertainty: 0.53, source: "measured: fitted to live reference networks" }
messagePerByte: { value: 0.45ns, uncertainty: 0.4, source: "measured: CPU time of event loops with batches of 1 MB, by the copies that each sends" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 67.7us, uncertainty: 0.16, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.24, as fitted for Ed25519 in live networks" }
  ecdsa-p256: { value: 83.1us, uncertainty: 0.16, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.24, as fitted for Ed25519 in live networks" }
  ml-dsa-44: { value: 149us, uncertainty: 0.16, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.24, as fitted for Ed25519 in live networks" }
  ml-dsa-65: { value: 244us, uncertainty: 0.16, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.24, as fitted for Ed25519 in live networks" }
  ml-dsa-87: { value: 397us, uncertainty: 0.16, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.24, as fitted for Ed25519 in live networks" }
hashConstant: { value: 327ns, uncertainty: 0.21, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 0.557ns, uncertainty: 0.03, source: "measured: SHA-256 of 256 KiB" }
batchPerTransaction: { value: 53.2ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
requestPerTransaction: 0ns  # included in the costs of submissions and batches
serialPerTransaction: 0ns  # no lock: an actor admits transactions
serialPerCopy: 0ns
applyPerTransaction: { value: 337ns, uncertainty: 0.69, source: "measured: fitted to live reference networks" }
contextSwitch: { value: 1.46us, uncertainty: 0.6, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 222us, uncertainty: 0.24, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 2.6GB/s, uncertainty: 0.24, source: "measured: 32 MiB written and synced" }
diskReadBandwidth: { value: 3.19GB/s, uncertainty: 0.35, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 76.6K/s, uncertainty: 0.38, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32  # limit of SATA; higher with NVMe
diskReadLatency: { value: 51.8us, uncertainty: 0.4, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 3.59us, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with storeWritePerAccount" }
storeMissCpu: { value: 34.4us, uncertainty: 0.21, source: "measured: fitted to live reference networks" }
storeReadsPerTransaction: 2  # a transfer has a payer and a payee
storeReadAhead: 4  # a node looks up accounts with four threads
storeMergePerByte: { value: 14ns, uncertainty: 0.43, source: "measured: CPU time of a RocksDB compaction that merges 12500 accounts into 100000, per byte written" }
storeCompressionRatio: 1
quantum: 1ms  # longest time that a job uses a core without interruption
wakeUp: { value: 19.2us, uncertainty: 0.57, source: "measured: fitted to live reference networks" }
coldWakeUp: { value: 324us, uncertainty: 0.41, source: "measured: fitted to live reference networks" }
wakeUpLatency: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
submission: { value: 7.13us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchConstant: { value: 643ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
entryConstant: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
handOver: { value: 22us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldHandOver: { value: 457us, uncertainty: 0.57, source: "measured: fitted to live reference networks" }
lookUpPerAccount: { value: 1.27us, uncertainty: 0.63, source: "measured: fitted to live reference networks" }
syncCpu: { value: 75.6us, uncertainty: 0.16, source: "measured: fitted to live reference networks" }
coldSync: { value: 81us, uncertainty: 0.83, source: "measured: fitted to live reference networks" }
writePerByte: { value: 0.85ns, uncertainty: 0.4, source: "measured: CPU time of log and archive writers with batches of 1 MB" }
diskSyncSpread: 0.17
checkpointConstant: { value: 332us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
checkpointPerByte: { value: 6.66ns, uncertainty: 0.3, source: "measured: fitted to live reference networks" }
checkpointCopyPerByte: { value: 0.437ns, uncertainty: 0.59, source: "measured: fitted to live reference networks" }
flushPerByte: { value: 6.81ns, uncertainty: 0.57, source: "measured: fitted to live reference networks" }
storeWritePerAccount: { value: 4.81us, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with storeReadCpu" }
idlePerProcess: { value: 12.8ms, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
idlePerNode: { value: 1.06ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
allocationPerMessage: { value: 861B, uncertainty: 0.37, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.36
allocationPerTransaction: { value: 195B, uncertainty: 0.57, source: "measured: fitted to live reference networks" }
collection: { value: 1.83ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
startCpu: { value: 797ms, uncertainty: 0.81, source: "measured: fitted to live reference networks" }
warmUpCpu: { value: 839ms, uncertainty: 0.17, source: "measured: fitted to live reference networks" }
compileCpu: { value: 6.27ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerMessage: { value: 30.2us, uncertainty: 0.64, source: "measured: fitted to live reference networks" }
driverIdle: { value: 23.8ms, uncertainty: 0.18, source: "measured: fitted to live reference networks" }
driverPerSubmission: { value: 67.5us, uncertainty: 0.15, source: "measured: fitted to live reference networks" }
driverPerBatch: { value: 48.5us, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
driverPerTransaction: { value: 131ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
emulationPerMessage: { value: 39.5us, uncertainty: 0.46, source: "measured: fitted to live reference networks" }
httpPerTransaction: { value: 121us, uncertainty: 0.28, source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower" }
httpPerByte: { value: 4.79ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower" }
grpcPerTransaction: { value: 163us, uncertainty: 0.32, source: "measured: fitted to live reference networks; version 0.3.0, on a machine that took 1.5 times as long" }
grpcPerBatch: { value: 64.2us, uncertainty: 0.95, source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower" }
grpcPerByte: { value: 2.84ns, uncertainty: 0.94, source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower" }
requestWakeUp: { value: 77.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower" }
coldRequest: { value: 317us, uncertainty: 0.95, source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower" }
uncompiledPerRequest: { value: 179us, uncertainty: 0.95, source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower" }
statusPerTransaction: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower" }
tlsPerRequest: { value: 10us, uncertainty: 0.5, source: "guess: the order of magnitude" }
tlsPerByte: { value: 1ns, uncertainty: 0.5, source: "guess: the order of magnitude" }
gatewayPerRequest: { value: 45us, uncertainty: 0.5, source: "guess: one thread of HAProxy passed 11K submissions and as many questions a second" }
gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "guess: the order of magnitude" }
allocationPerHttp: { value: 6470B, uncertainty: 0.49, source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower" }
allocationPerGrpc: { value: 9190B, uncertainty: 0.51, source: "measured: fitted to live reference networks; version 0.3.0, on a machine that took 1.5 times as long" }
driverPerHttp: { value: 93.3us, uncertainty: 0.35, source: "measured: fitted to live reference networks; version 0.3.0, on a machine a third slower" }
driverPerGrpc: { value: 155us, uncertainty: 0.29, source: "measured: fitted to live reference networks; version 0.3.0, on a machine that took 1.5 times as long" }
driverPerGrpcBatch: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with driverWakeUp; version 0.3.0, on a machine a third slower" }
driverWakeUp: { value: 613us, uncertainty: 0.82, source: "measured: fitted to live reference networks; known only together with driverPerGrpcBatch; version 0.3.0" }
hostPerRead: 0ns  # guess: a server does not emulate its disk on the cores of its containers
hostPerWrittenByte: 0ns
memoryPerProcess: { value: 52.1MB, uncertainty: 0.06, source: "measured: fitted to the peak memory of 41 containers of live runs" }
memoryPerNode: { value: 2.45MB, uncertainty: 0.42, source: "measured: fitted to the peak memory of 41 containers of live runs" }
memoryPerConnection: { value: 36.2KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 41 containers of live runs" }
memoryPerLogEntry: { value: 864B, uncertainty: 0.29, source: "measured: fitted to the peak memory of 41 containers of live runs" }
memoryPerQueuedTransaction: { value: 563B, uncertainty: 0.32, source: "measured: fitted to the peak memory of 41 containers of live runs" }
memoryBodyGarbage: { value: 15.9MB, uncertainty: 0.24, source: "measured: fitted to the peak memory of 41 containers of live runs" }
memoryLedgerGarbage: { value: 12.6MB, uncertainty: 0.43, source: "measured: fitted to the peak memory of 41 containers of live runs" }
memoryPerStatus: { value: 759B, uncertainty: 0.36, source: "measured: fitted to the peak memory of 51 containers of live runs; version 0.3.0, on a machine a third slower" }
memoryPerBodyRate: { value: 1.4MB, uncertainty: 0.19, source: "measured: fitted to the peak memory of 56 containers of live runs; version 0.3.0" }
