# What each operation costs on one core of this machine, and what its disk does. Written by `aurigraph-sim calibrate`.
# A source that begins with `reference` was not measured here: it is that of the reference table.
name: costs
date: "2026-12-25"
machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
kernel: { sha256PerByte: 0.67ns, copyPerByte: 0.0316ns, lookup: 10.4ns, verifyEd25519: 64.4us }
messageConstant: { value: 4.54us, uncertainty: 0.52, source: "measured: half of a synchronous send and receive of 256 B with a length prefix over TCP on this machine, less its bytes; stands in for the codec and asynchronous sockets" }
messagePerByte: { value: 0.433ns, uncertainty: 0.52, source: "measured: half of a synchronous send and receive of 64 KiB with a length prefix over TCP on this machine; stands in for the codec and a NIC" }
compressPerByte: { value: 4ns, uncertainty: 0.5, source: "reference: guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 0.5, source: "reference: guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 60.2us, uncertainty: 0.19, source: "measured: checks over 250 B by 16 keys in turn, NSec" }
  ecdsa-p256: { value: 74.4us, uncertainty: 0.17, source: "measured: checks over 250 B by 16 keys in turn, the platform's library" }
  ml-dsa-44: { value: 140us, uncertainty: 0.2, source: "measured: checks over 250 B by 16 keys in turn, BouncyCastle" }
  ml-dsa-65: { value: 224us, uncertainty: 0.18, source: "measured: checks over 250 B by 16 keys in turn, BouncyCastle" }
  ml-dsa-87: { value: 368us, uncertainty: 0.2, source: "measured: checks over 250 B by 16 keys in turn, BouncyCastle" }
hashConstant: { value: 665ns, uncertainty: 0.49, source: "measured: SHA-256 of 256 B less its bytes, in one process" }
hashPerByte: { value: 0.628ns, uncertainty: 0.03, source: "measured: SHA-256 of 256 KiB" }
batchPerTransaction: { value: 27.6ns, uncertainty: 0.44, source: "measured: a copy of 314 B into a batch of 2000, an entry in an index and the batch's own records; stands in for the node with real payloads" }
applyPerTransaction: { value: 169ns, uncertainty: 0.32, source: "measured: transfers of 314 B between 1M accounts in memory, balances hashed, in batches of 2000; accounts are not read from the state store" }
contextSwitch: { value: 1.86us, uncertainty: 0.57, source: "measured: two threads on one core passing a byte through pipes, less the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 256us, uncertainty: 0.15, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 888MB/s, uncertainty: 0.18, source: "measured: 32 MiB written and synced; reads were not measured" }
diskReadLatency: { value: 39.5us, uncertainty: 0.38, source: "measured: 4096 B read at scattered places of a file that the system had forgotten, median of 20; caches of the disk and of a host that lends it may have answered" }
storeMissCpu: { value: 31.9us, uncertainty: 0.62, source: "measured: a page of balances read through RocksDB with a cache that holds next to none, from the system's memory, less a read that the cache answers" }
storeReadsPerTransaction: 2
storeReadAhead: 16
stateBytesPerTransaction: { value: 250B, uncertainty: 0.4, source: "reference: guess: two accounts of some 100 B with their keys, and an entry in an index" }
storeMergePerByte: { value: 18ns, uncertainty: 0.49, source: "measured: processor time of RocksDB merging a file of 1024 pages of balances into one of the same keys, over the bytes of both before compression" }
storeCompressionRatio: 0.6
quantum: 1ms
