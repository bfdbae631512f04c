# CPU time of each operation on one core, and speed of the disk. Written by `aurigraph-sim calibrate` on an idle machine. docs/guide/calibration.md describes each cost.
# Costs whose source begins with `guess` could not be measured. The disk belongs to a virtual machine, and its host caches it, so scenarios
# for other machines must state the speed of their disks.
name: reference
date: "2026-12-26"
machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
version: "0.2.0"
kernel: { sha256PerByte: 0.692ns, copyPerByte: 0.034ns, lookup: 11.3ns, verifyEd25519: 67.7us }
messageConstant: { value: 23.6us, uncertainty: 0.45, source: "measured: fitted to live reference networks" }
messagePerByte: { value: 0.505ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 98.6us, uncertainty: 0.24, source: "measured: verification of 250 B with 16 keys in turn, NSec; times 1.46, as fitted for Ed25519 in live networks" }
  ecdsa-p256: { value: 129us, uncertainty: 0.24, source: "measured: verification of 250 B with 16 keys in turn, the platform's library; times 1.46, as fitted for Ed25519 in live networks" }
  ml-dsa-44: { value: 240us, uncertainty: 0.34, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.46, as fitted for Ed25519 in live networks" }
  ml-dsa-65: { value: 375us, uncertainty: 0.28, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.46, as fitted for Ed25519 in live networks" }
  ml-dsa-87: { value: 609us, uncertainty: 0.26, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle; times 1.46, as fitted for Ed25519 in live networks" }
hashConstant: { value: 465ns, uncertainty: 0.47, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 0.685ns, uncertainty: 0.03, source: "measured: SHA-256 of 256 KiB" }
batchPerTransaction: { value: 39.1ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
requestPerTransaction: 0ns  # included in the costs of submissions and batches
serialPerTransaction: 0ns  # no lock: an actor admits transactions
serialPerCopy: 0ns
applyPerTransaction: { value: 260ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
contextSwitch: { value: 2.19us, uncertainty: 0.59, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 313us, uncertainty: 0.28, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 724MB/s, uncertainty: 0.29, source: "measured: 32 MiB written and synced" }
diskReadBandwidth: { value: 2.08GB/s, uncertainty: 0.4, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 54.4K/s, uncertainty: 0.47, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32  # limit of SATA; higher with NVMe
diskReadLatency: { value: 48us, uncertainty: 0.52, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 5.23us, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with storeWritePerAccount" }
storeMissCpu: { value: 53.6us, uncertainty: 0.2, source: "measured: fitted to live reference networks" }
storeReadsPerTransaction: 2  # a transfer has a payer and a payee
storeReadAhead: 4  # a node looks up accounts with four threads
storeMergePerByte: { value: 27.2ns, uncertainty: 0.31, source: "measured: CPU time of a RocksDB compaction that merges 12500 accounts into 100000, per byte written" }
storeCompressionRatio: 1
quantum: 1ms  # longest time that a job uses a core without interruption
wakeUp: { value: 5.82us, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with submission" }
coldWakeUp: { value: 632us, uncertainty: 0.29, source: "measured: fitted to live reference networks" }
wakeUpLatency: { value: 61us, uncertainty: 0.66, source: "measured: fitted to live reference networks" }
submission: { value: 20us, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with wakeUp" }
batchConstant: { value: 10.4us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
entryConstant: { value: 0ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
handOver: { value: 14us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
coldHandOver: { value: 519us, uncertainty: 0.62, source: "measured: fitted to live reference networks" }
lookUpPerAccount: { value: 1.07us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
syncCpu: { value: 75.8us, uncertainty: 0.25, source: "measured: fitted to live reference networks" }
coldSync: { value: 176us, uncertainty: 0.63, source: "measured: fitted to live reference networks" }
writePerByte: { value: 3.1ns, uncertainty: 0.53, source: "measured: fitted to live reference networks" }
diskSyncSpread: 0.216
checkpointConstant: { value: 92.7us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
checkpointPerByte: { value: 7.19ns, uncertainty: 0.38, source: "measured: fitted to live reference networks" }
checkpointCopyPerByte: { value: 0.907ns, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
storeWritePerAccount: { value: 4.39us, uncertainty: 0.95, source: "measured: fitted to live reference networks; known only together with storeReadCpu" }
idlePerProcess: { value: 21.7ms, uncertainty: 0.22, source: "measured: fitted to live reference networks" }
idlePerNode: { value: 615us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
allocationPerMessage: { value: 719B, uncertainty: 0.38, source: "measured: fitted to live reference networks" }
allocationPerByte: 1.34
allocationPerTransaction: { value: 147B, uncertainty: 0.81, source: "measured: fitted to live reference networks" }
collection: { value: 3.51ms, uncertainty: 0.5, source: "measured: fitted to live reference networks" }
startCpu: { value: 1.26s, uncertainty: 0.48, source: "measured: fitted to live reference networks" }
warmUpCpu: { value: 1.22s, uncertainty: 0.21, source: "measured: fitted to live reference networks" }
compileCpu: { value: 188ms, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
uncompiledPerMessage: { value: 37.7us, uncertainty: 0.8, source: "measured: fitted to live reference networks" }
driverIdle: { value: 38.6ms, uncertainty: 0.34, source: "measured: fitted to live reference networks" }
driverPerSubmission: { value: 10.8us, uncertainty: 0.88, source: "measured: fitted to live reference networks" }
driverPerBatch: { value: 73.4us, uncertainty: 0.8, source: "measured: fitted to live reference networks" }
driverPerTransaction: { value: 1.38us, uncertainty: 0.95, source: "measured: fitted to live reference networks" }
emulationPerMessage: { value: 67us, uncertainty: 0.48, source: "measured: fitted to live reference networks" }
memoryPerProcess: { value: 52.4MB, uncertainty: 0.04, source: "measured: fitted to the peak memory of 38 containers of live runs" }
memoryPerNode: { value: 1.32MB, uncertainty: 0.6, source: "measured: fitted to the peak memory of 38 containers of live runs" }
memoryPerConnection: { value: 120KB, uncertainty: 0.51, source: "measured: fitted to the peak memory of 38 containers of live runs" }
memoryPerLogEntry: { value: 757B, uncertainty: 0.17, source: "measured: fitted to the peak memory of 38 containers of live runs" }
memoryPerQueuedTransaction: { value: 1330B, uncertainty: 0.19, source: "measured: fitted to the peak memory of 38 containers of live runs" }
memoryBodyGarbage: { value: 13.5MB, uncertainty: 0.16, source: "measured: fitted to the peak memory of 38 containers of live runs" }
memoryLedgerGarbage: { value: 11.2MB, uncertainty: 0.26, source: "measured: fitted to the peak memory of 38 containers of live runs" }
