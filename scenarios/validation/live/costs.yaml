name: costs
date: "2026-12-26"
machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.2.0"
kernel: { sha256PerByte: 0.675ns, copyPerByte: 0.0406ns, lookup: 10.6ns, verifyEd25519: 64.7us }
messageConstant: { value: 19.6us, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
messagePerByte: { value: 0.468ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 87.5us, uncertainty: 0.17, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.37, as fitted for Ed25519 in live networks" }
  ecdsa-p256: { value: 108us, uncertainty: 0.17, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.37, as fitted for Ed25519 in live networks" }
  ml-dsa-44: { value: 203us, uncertainty: 0.25, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.37, as fitted for Ed25519 in live networks" }
  ml-dsa-65: { value: 326us, uncertainty: 0.34, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.37, as fitted for Ed25519 in live networks" }
  ml-dsa-87: { value: 536us, uncertainty: 0.28, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.37, as fitted for Ed25519 in live networks" }
hashConstant: { value: 435ns, uncertainty: 0.18, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 0.662ns, uncertainty: 0.03, source: "measured: SHA-256 of 256 KiB" }
batchPerTransaction: { value: 27ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 239ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
contextSwitch: { value: 1.88us, uncertainty: 0.57, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 309us, uncertainty: 0.12, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 756MB/s, uncertainty: 0.18, source: "measured: 32 MiB written and synced" }
diskReadBandwidth: { value: 2.1GB/s, uncertainty: 0.29, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 67.5K/s, uncertainty: 0.38, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32
diskReadLatency: { value: 41.6us, uncertainty: 0.3, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 6.75us, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with storeWritePerAccount" }
storeMissCpu: { value: 38.9us, uncertainty: 0.24, source: "measured: fitted to live reference networks" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 26.4ns, uncertainty: 0.38, source: "measured: CPU time of a RocksDB compaction that merges 12500 accounts into 100000, per byte written" }
storeCompressionRatio: 1
quantum: 1ms
wakeUp: { value: 26.8us, uncertainty: 0.56, source: "measured: fitted to live reference networks" }
coldWakeUp: { value: 363us, uncertainty: 0.51, source: "measured: fitted to live reference networks" }
wakeUpLatency: { value: 104us, uncertainty: 0.39, source: "measured: fitted to live reference networks" }
submission: { value: 811ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
batchConstant: { value: 19.9us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
entryConstant: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
handOver: { value: 30.2us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldHandOver: { value: 434us, uncertainty: 0.65, source: "measured: fitted to live reference networks" }
lookUpPerAccount: { value: 996ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
syncCpu: { value: 77.4us, uncertainty: 0.21, source: "measured: fitted to live reference networks" }
coldSync: { value: 124us, uncertainty: 0.77, source: "measured: fitted to live reference networks" }
writePerByte: { value: 1.86ns, uncertainty: 0.74, source: "measured: fitted to live reference networks" }
diskSyncSpread: 0.132
checkpointConstant: { value: 490us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
checkpointPerByte: { value: 6.92ns, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
checkpointCopyPerByte: { value: 1.29ns, uncertainty: 0.82, source: "measured: fitted to live reference networks" }
storeWritePerAccount: { value: 5.01us, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with storeReadCpu" }
idlePerProcess: { value: 18.5ms, uncertainty: 0.23, source: "measured: fitted to live reference networks" }
idlePerNode: { value: 1.03ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
allocationPerMessage: { value: 884B, uncertainty: 0.36, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.35
allocationPerTransaction: { value: 149B, uncertainty: 0.8, source: "measured: fitted to live reference networks" }
collection: { value: 2.94ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
startCpu: { value: 1.27s, uncertainty: 0.57, source: "measured: fitted to live reference networks" }
warmUpCpu: { value: 1.04s, uncertainty: 0.19, source: "measured: fitted to live reference networks" }
compileCpu: { value: 174ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerMessage: { value: 42.6us, uncertainty: 0.65, source: "measured: fitted to live reference networks" }
driverIdle: { value: 27.6ms, uncertainty: 0.25, source: "measured: fitted to live reference networks" }
driverPerSubmission: { value: 65.1us, uncertainty: 0.28, source: "measured: fitted to live reference networks" }
driverPerBatch: { value: 68.4us, uncertainty: 0.42, source: "measured: fitted to live reference networks" }
driverPerTransaction: { value: 321ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
emulationPerMessage: { value: 65.2us, uncertainty: 0.42, source: "measured: fitted to live reference networks" }
memoryPerProcess: { value: 53.5MB, uncertainty: 0.04, source: "measured: fitted to the peak memory of 38 containers of live runs" }
memoryPerNode: { value: 1.2MB, uncertainty: 0.7, source: "measured: fitted to the peak memory of 38 containers of live runs" }
memoryPerConnection: { value: 139KB, uncertainty: 0.47, source: "measured: fitted to the peak memory of 38 containers of live runs" }
memoryPerLogEntry: { value: 827B, uncertainty: 0.17, source: "measured: fitted to the peak memory of 38 containers of live runs" }
memoryPerQueuedTransaction: { value: 1360B, uncertainty: 0.19, source: "measured: fitted to the peak memory of 38 containers of live runs" }
memoryBodyGarbage: { value: 14.8MB, uncertainty: 0.15, source: "measured: fitted to the peak memory of 38 containers of live runs" }
memoryLedgerGarbage: { value: 10.6MB, uncertainty: 0.29, source: "measured: fitted to the peak memory of 38 containers of live runs" }
