# CPU time of each operation on one core of this machine, and speed of its disk. Written by `aurigraph-sim calibrate`.
# Costs whose source begins with `reference` were not measured here. They come from the reference table.
name: costs
date: "2026-12-25"
machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
kernel: { sha256PerByte: 0.692ns, copyPerByte: 0.0328ns, lookup: 11.1ns, verifyEd25519: 66.9us }
messageConstant: { value: 4.89us, uncertainty: 0.53, source: "measured: half of a synchronous send and receive of 256 B with a length prefix over TCP on this machine, minus its bytes; stands in for the codec and asynchronous sockets" }
messagePerByte: { value: 0.125ns, uncertainty: 0.43, source: "measured: half of a synchronous send and receive of 64 KiB with a length prefix over TCP on this machine; stands in for the codec and a NIC" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 65.3us, uncertainty: 0.24, source: "measured: verification of 250 B with 16 keys in turn, NSec" }
  ecdsa-p256: { value: 80.1us, uncertainty: 0.16, source: "measured: verification of 250 B with 16 keys in turn, the platform's library" }
  ml-dsa-44: { value: 147us, uncertainty: 0.25, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle" }
  ml-dsa-65: { value: 237us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle" }
  ml-dsa-87: { value: 390us, uncertainty: 0.22, source: "measured: verification of 250 B with 16 keys in turn, BouncyCastle" }
hashConstant: { value: 447ns, uncertainty: 0.4, source: "measured: SHA-256 of 256 B minus its bytes, in one process" }
hashPerByte: { value: 0.675ns, uncertainty: 0.03, source: "measured: SHA-256 of 256 KiB" }
batchPerTransaction: { value: 27.6ns, uncertainty: 0.7, source: "measured: a copy of 314 B into a batch of 2000, an index entry and the batch's own records; stands in for the node with real payloads" }
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
applyPerTransaction: { value: 184ns, uncertainty: 0.23, source: "measured: transfers of 314 B between 1M accounts in memory, balances hashed, in batches of 2000; accounts are not read from the state store" }
contextSwitch: { value: 2.01us, uncertainty: 0.55, source: "measured: two threads on one core pass a byte through pipes, minus the cost of the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 338us, uncertainty: 0.16, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 789MB/s, uncertainty: 0.18, source: "measured: 32 MiB written and synced" }
diskReadBandwidth: { value: 2.22GB/s, uncertainty: 0.28, source: "measured: 32 MiB read sequentially after dropping them from the page cache; caches of a virtualisation host may have answered" }
diskReadIops: { value: 62.2K/s, uncertainty: 0.41, source: "measured: random reads of 4096 B by 32 threads at once; caches of a virtualisation host may have answered, and a machine with few cores may limit the figure" }
diskQueueDepth: 32
diskReadLatency: { value: 45us, uncertainty: 0.46, source: "measured: random reads of 4096 B after dropping the file from the page cache, median of 20; caches of the disk or of a virtualisation host may have answered" }
storeReadCpu: { value: 3.82us, uncertainty: 0.37, source: "measured: lookup of an account in RocksDB together with 63 others, with its block in the cache" }
storeMissCpu: { value: 43.6us, uncertainty: 0.34, source: "measured: CPU time of four threads that look up accounts in RocksDB with a cache that holds few of them, minus cached lookups, per block read" }
storeReadsPerTransaction: 2
storeReadAhead: 4
storeMergePerByte: { value: 26.3ns, uncertainty: 0.29, source: "measured: CPU time of a RocksDB compaction that merges 12500 accounts into 100000, per byte written" }
storeCompressionRatio: 1
quantum: 1ms
