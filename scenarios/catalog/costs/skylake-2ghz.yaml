# An Intel Xeon (Skylake) of 2 GHz, as `aurigraph-sim calibrate` measured it on a shared virtual machine with two hardware threads.
# That was with the node of release 0.5.0. Costs whose source begins with `converted` have changed since. Each is multiplied by the ratio of
# `epyc-milan` to a calibration of 0.5.0 on the same kind of machine, and has not been checked on a Skylake.
# The costs of hashing are not converted. With AVX-512, the managed BLAKE3 was already as fast as the native one is on the Milan.
# The costs apply while all threads are busy, so leave `smtYield` at 1. The disk is that machine's; `skylake-2ghz-ssd` has a SATA SSD.
# Costs whose source begins with `reference` were not measured. They come from the reference table.
name: skylake-2ghz
date: "2027-01-03"
machine: "2 cores, Intel(R) Xeon(R) Processor @ 2.00GHz, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.6.0"
kernel: { sha256PerByte: 3.28ns, copyPerByte: 0.0713ns, lookup: 24ns, verifyEd25519: 92.7us }
machineSpeed: 0.378
machineSpeedSpread: 1.37
messageConstant: { value: 17.4us, uncertainty: 0.24, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
messagePerByte: { value: 0.639ns, uncertainty: 0.35, source: "converted: 0.407 ns times 1.57; known only together with writePerByte" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 142us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.50, as fitted for Ed25519 in live networks; times 1.05 for busy siblings" }
  ecdsa-p256: { value: 170us, uncertainty: 0.53, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.50, as fitted for Ed25519 in live networks; times 1.05 for busy siblings" }
  ml-dsa-44: { value: 367us, uncertainty: 0.38, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.50, as fitted for Ed25519 in live networks; times 1.05 for busy siblings" }
  ml-dsa-65: { value: 579us, uncertainty: 0.27, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.50, as fitted for Ed25519 in live networks; times 1.05 for busy siblings" }
  ml-dsa-87: { value: 952us, uncertainty: 0.39, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.50, as fitted for Ed25519 in live networks; times 1.05 for busy siblings" }
verifyGroupSpeedup: 6.64  # converted: as in epyc-milan; both processors use the same code for AVX2
hashConstant: { value: 260ns, uncertainty: 0.53, source: "measured: BLAKE3 of 256 B minus its bytes, in one process; times 1.05 for busy siblings" }
hashPerByte: { value: 0.21ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
batchPerTransaction: { value: 195ns, uncertainty: 0.38, source: "measured: fitted to live reference networks; known only together with applyPerTransaction; times 1.05 for busy siblings" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 389ns, uncertainty: 0.38, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
contextSwitch: { value: 1.35us, uncertainty: 0.68, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 271us, uncertainty: 0.26, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 353MB/s, uncertainty: 0.3, source: "measured: 4 threads replace large files, and sync each piece" }
diskReadBandwidth: { value: 1.63GB/s, uncertainty: 0.33, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 68K/s, uncertainty: 0.39, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32
diskReadLatency: { value: 38.8us, uncertainty: 0.37, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 4.85us, uncertainty: 0.73, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
storeMissCpu: { value: 30.2us, uncertainty: 0.35, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 35.1ns, uncertainty: 0.29, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
storeMergePerRecordByte: { value: 7.7ns, uncertainty: 0.5, source: "converted: the cost in epyc-milan, times the ratio of storeMergePerByte between the two tables" }
storeCompressionRatio: 1
quantum: 1ms
wakeUp: { value: 8.7us, uncertainty: 0.24, source: "measured: fitted to live reference networks; known only together with messageConstant; times 1.05 for busy siblings" }
coldWakeUp: { value: 556us, uncertainty: 0.32, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
wakeUpLatency: { value: 21.1us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
submission: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
batchConstant: { value: 19.1us, uncertainty: 0.24, source: "measured: fitted to live reference networks; known only together with messageConstant; times 1.05 for busy siblings" }
entryConstant: { value: 14.8us, uncertainty: 0.24, source: "measured: fitted to live reference networks; known only together with messageConstant; times 1.05 for busy siblings" }
handOver: { value: 25us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
coldHandOver: { value: 890us, uncertainty: 0.32, source: "measured: fitted to live reference networks; known only together with coldWakeUp; times 1.05 for busy siblings" }
lookUpPerAccount: { value: 452ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
syncCpu: { value: 68.4us, uncertainty: 0.41, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
coldSync: { value: 259us, uncertainty: 0.42, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
writePerByte: { value: 0.642ns, uncertainty: 0.35, source: "converted: 2.04 ns times 0.315" }
diskSyncSpread: 0.181
diskSyncOvertaking: 0.0788
checkpointConstant: { value: 1.44ms, uncertainty: 0.68, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
checkpointPerByte: { value: 7.94ns, uncertainty: 0.2, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
checkpointCopyPerByte: { value: 1.15ns, uncertainty: 0.68, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
flushPerByte: { value: 14.1ns, uncertainty: 0.29, source: "measured: fitted to live reference networks; known only together with storeMergePerByte; times 1.05 for busy siblings" }
storeWritePerAccount: { value: 3.65us, uncertainty: 0.26, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
idlePerProcess: { value: 25ms, uncertainty: 0.19, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
idlePerNode: { value: 4.99ms, uncertainty: 0.19, source: "measured: fitted to live reference networks; known only together with idlePerProcess; times 1.05 for busy siblings" }
allocationPerMessage: { value: 1090B, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.43  # converted: 1.17 times 1.22
allocationPerTransaction: { value: 15B, uncertainty: 0.95, source: "converted: 61 B times 0.25" }
collection: { value: 4.54ms, uncertainty: 0.51, source: "converted: 3.75 ms times 1.21" }
startCpu: { value: 3.28s, uncertainty: 0.49, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
warmUpCpu: { value: 175ms, uncertainty: 0.49, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
compileCpu: { value: 498ms, uncertainty: 0.37, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
uncompiledPerMessage: { value: 61.8us, uncertainty: 0.38, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
driverIdle: { value: 48.7ms, uncertainty: 0.27, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
driverPerSubmission: { value: 82.4us, uncertainty: 0.3, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
driverPerBatch: { value: 65.9us, uncertainty: 0.64, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
driverPerTransaction: { value: 359ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
emulationPerMessage: { value: 55.4us, uncertainty: 0.89, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
httpPerTransaction: { value: 165us, uncertainty: 0.28, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
httpPerByte: { value: 5.12ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
grpcPerTransaction: { value: 170us, uncertainty: 0.38, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
grpcPerBatch: { value: 73.3us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
grpcPerByte: { value: 4.05ns, uncertainty: 0.63, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
requestWakeUp: { value: 79us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
coldRequest: { value: 501us, uncertainty: 0.32, source: "measured: fitted to live reference networks; known only together with coldWakeUp; times 1.05 for busy siblings" }
uncompiledPerRequest: { value: 247us, uncertainty: 0.38, source: "measured: fitted to live reference networks; known only together with uncompiledPerMessage; times 1.05 for busy siblings" }
statusPerTransaction: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
tlsPerRequest: { value: 7.61us, uncertainty: 0.95, source: "measured: what TLS adds to sending and receiving 256 B on this machine, minus its bytes; caches stay warm; times 1.05 for busy siblings" }
tlsPerByte: { value: 0.433ns, uncertainty: 0.95, source: "measured: half of what TLS adds to sending and receiving 32 KiB on this machine; times 1.05 for busy siblings" }
gatewayPerRequest: { value: 45us, uncertainty: 0.5, source: "reference: guess: one thread of HAProxy passed 11K submissions and as many questions a second" }
gatewayPerByte: { value: 1.5ns, uncertainty: 0.5, source: "reference: guess: the order of magnitude" }
allocationPerHttp: { value: 6590B, uncertainty: 0.36, source: "measured: fitted to live reference networks" }
allocationPerGrpc: { value: 8250B, uncertainty: 0.41, source: "measured: fitted to live reference networks" }
driverPerHttp: { value: 118us, uncertainty: 0.25, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
driverPerGrpc: { value: 215us, uncertainty: 0.25, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
driverPerGrpcBatch: { value: 36.8us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
driverWakeUp: { value: 1.26ms, uncertainty: 0.49, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
queryPerAccount: { value: 140ns, uncertainty: 0.9, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
queryPerFrame: { value: 56.9us, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
queryPerRequest: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
httpPerQuery: { value: 108us, uncertainty: 0.44, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
grpcPerQuery: { value: 192us, uncertainty: 0.35, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
grpcPerAccount: { value: 401ns, uncertainty: 0.88, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
driverPerQuery: { value: 165ns, uncertainty: 0.84, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
hostPerRead: { value: 13.6us, uncertainty: 0.17, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
hostPerWrittenByte: { value: 1.24ns, uncertainty: 0.26, source: "measured: fitted to live reference networks; times 1.05 for busy siblings" }
memoryPerProcess: { value: 58.5MB, uncertainty: 0.09, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerNode: { value: 2.36MB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerConnection: { value: 9.5KB, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerLogEntry: { value: 950B, uncertainty: 0.72, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerQueuedTransaction: { value: 0B, uncertainty: 0.95, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryBodyGarbage: { value: 2.91MB, uncertainty: 0.95, source: "converted: as in epyc-milan, because memory does not depend on the processor" }
memoryLedgerGarbage: { value: 1.64MB, uncertainty: 0.95, source: "converted: as in epyc-milan" }
memoryPerStatus: { value: 1020B, uncertainty: 0.43, source: "measured: fitted to the peak memory of 68 containers of live runs" }
memoryPerBodyRate: { value: 102KB, uncertainty: 0.95, source: "converted: as in epyc-milan" }
