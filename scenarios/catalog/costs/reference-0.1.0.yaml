# The reference table of release 0.1.0, commit 5d65203d. Scenarios pin it and golden files refer to it, so it must never change.
name: reference-0-1-0
date: "2026-12-18"
machine: "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12"
kernel: { sha256PerByte: 0.554ns, copyPerByte: 0.0236ns, lookup: 8.12ns, verifyEd25519: 42.1us }
messageConstant: { value: 3.47us, uncertainty: 43%, source: "measured: half of a synchronous send and receive of 256 B with a length prefix over TCP on this machine, less its bytes; stands in for the codec and asynchronous sockets" }
messagePerByte: { value: 0.0674ns, uncertainty: 33%, source: "measured: half of a synchronous send and receive of 64 KiB with a length prefix over TCP on this machine; stands in for the codec and a NIC" }
compressPerByte: { value: 4ns, uncertainty: 50%, source: "guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 50%, source: "guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 42us, uncertainty: 5%, source: "measured: checks over 250 B by 16 keys in turn, NSec" }
  ecdsa-p256: { value: 50.8us, uncertainty: 5%, source: "measured: checks over 250 B by 16 keys in turn, the platform's library" }
  ml-dsa-44: { value: 85.7us, uncertainty: 6%, source: "measured: checks over 250 B by 16 keys in turn, BouncyCastle" }
  ml-dsa-65: { value: 135us, uncertainty: 7%, source: "measured: checks over 250 B by 16 keys in turn, BouncyCastle" }
  ml-dsa-87: { value: 220us, uncertainty: 6%, source: "measured: checks over 250 B by 16 keys in turn, BouncyCastle" }
hashConstant: { value: 485ns, uncertainty: 22%, source: "measured: SHA-256 of 256 B less its bytes, in one process" }
hashPerByte: { value: 0.554ns, uncertainty: 3%, source: "measured: SHA-256 of 256 KiB" }
batchPerTransaction: { value: 19.1ns, uncertainty: 33%, source: "measured: a copy of 314 B into a batch of 2000, an entry in an index and the batch's own records; stands in for the node with real payloads" }
requestPerTransaction: 0ns       # included in the costs of messages and batches
serialPerTransaction: 0ns        # no lock: an actor admits transactions, and its work is part of the cost of batches
serialPerCopy: 0ns
applyPerTransaction: { value: 38.8ns, uncertainty: 33%, source: "measured: transfers of 314 B between 1M accounts in memory, balances hashed, in batches of 2000; accounts are not read from the state store" }
contextSwitch: { value: 1.4us, uncertainty: 54%, source: "measured: two threads on one core passing a byte through pipes, less the pipes; caches stay warm, so a real switch costs more" }
diskSyncLatency: { value: 182us, uncertainty: 8%, source: "measured: 4096 B appended and synced, median of 20" }
diskBandwidth: { value: 1.58GB/s, uncertainty: 20%, source: "measured: 32 MiB written and synced" }
diskReadBandwidth: { value: 5.24GB/s, uncertainty: 28%, source: "measured: 32 MiB read in order that the system had forgotten; caches of a host that lends the disk may have answered" }
diskReadIops: { value: 73.4K/s, uncertainty: 43%, source: "measured: 4096 B read at scattered places by 32 threads at once; caches of a host that lends the disk may have answered, and few cores may have held it up" }
diskQueueDepth: 32               # limit of SATA; higher with NVMe
diskReadLatency: { value: 40us, uncertainty: 28%, source: "measured: 4096 B read at scattered places of a file that the system had forgotten, median of 20; caches of the disk and of a host that lends it may have answered" }
storeReadCpu: { value: 2.61us, uncertainty: 30%, source: "measured: an account looked up in RocksDB with 63 others, its block in the cache" }
storeMissCpu: { value: 26.6us, uncertainty: 32%, source: "measured: processor time of four threads that look accounts up in RocksDB with a cache that holds next to none, less look-ups that the cache answers, for each block that was read from its file" }
storeReadsPerTransaction: 2      # a transfer has a payer and a payee
storeReadAhead: 4                # a node looks up accounts with four threads
storeMergePerByte: { value: 7.54ns, uncertainty: 30%, source: "measured: processor time of RocksDB merging a file of 12500 accounts into one of 100000, over the bytes that were written" }
storeCompressionRatio: 1         # measured: stored accounts cannot be compressed
quantum: 1ms                     # longest time that a job uses a core without interruption
