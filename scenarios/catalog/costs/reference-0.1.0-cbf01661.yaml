# The reference table of release 0.1.0, commit cbf01661. Scenarios pin it and golden files refer to it, so it must never change.
name: reference-0-1-0-cbf01661
machine: two cores of a virtual machine, shared with other work
kernel: { sha256PerByte: 0.565ns, copyPerByte: 0.0241ns, lookup: 8.15ns, verifyEd25519: 43us }
messageConstant: { value: 5us, uncertainty: 60%, source: "guess: a system call, the protocol stack and framing; 61K to 1.1M messages a second were seen, by library" }
messagePerByte: { value: 0.2ns, uncertainty: 40%, source: "guess: 0.3 to 0.55 ms a MB for both ends were measured with sockets and pipelines at 1 MB, copies and checks included" }
compressPerByte: { value: 4ns, uncertainty: 50%, source: "guess: the lower bound that Snappy's authors give, 250 MB/s on one core; data that does not compress is passed over faster" }
decompressPerByte: { value: 2ns, uncertainty: 50%, source: "guess: their lower bound, too, 500 MB/s" }
verifySignature:
  none: 0ns
  ed25519: { value: 52us, uncertainty: 10%, source: "measured: 19.1K checks a second (NSec)" }
  ecdsa-p256: { value: 63us, uncertainty: 10%, source: "measured: 15.9K checks a second" }
  ml-dsa-44: { value: 98us, uncertainty: 15%, source: "measured: 10.2K checks a second (BouncyCastle)" }
  ml-dsa-65: { value: 164us, uncertainty: 15%, source: "measured: 6.1K checks a second (BouncyCastle)" }
  ml-dsa-87: { value: 287us, uncertainty: 35%, source: "guess: the two above continued along the size of the matrix, 16, 30 and 56 (FIPS 204, table 1); 484 us were measured through Python" }
hashConstant: { value: 400ns, uncertainty: 40%, source: "guess: SHA-256 of 256 B at 0.47 GB/s takes 540 ns, of which 140 ns go to the bytes" }
hashPerByte: { value: 0.5ns, uncertainty: 15%, source: "measured: SHA-256 at 1.81 GB/s on 1 MB" }
batchPerTransaction: { value: 50ns, uncertainty: 60%, source: "guess: a copy of 250 B and an entry in an index" }
applyPerTransaction: { value: 4us, uncertainty: 70%, source: "measured: 2.3 to 4.7 us on LevelDB, 3.5 to 10.6 us on RocksDB, growing with the store" }
contextSwitch: { value: 3us, uncertainty: 60%, source: "guess: direct cost and cold caches" }
diskSyncLatency: { value: 200us, uncertainty: 50%, source: "guess: 260 us at the median and 600 us at the 99th percentile were measured for 4 KB on a virtual disk" }
diskBandwidth: { value: 500MB/s, uncertainty: 40%, source: "guess: a SATA SSD" }
diskReadLatency: { value: 100us, uncertainty: 40%, source: "guess: a random read of 4 KB from a SATA SSD takes 80 to 150 us" }
storeMissCpu: { value: 10us, uncertainty: 50%, source: "guess: a system call, a checksum, decompression, a place in the cache" }
storeReadsPerTransaction: 2   # choice: a transfer reads payer and payee
storeReadAhead: 16            # guess: a batch names its accounts, so they can be asked for together; half of the 32 commands that SATA queues
stateBytesPerTransaction: { value: 250B, uncertainty: 40%, source: "guess: two accounts of some 100 B with their keys, and an entry in an index" }
storeMergePerByte: { value: 5ns, uncertainty: 40%, source: "guess: one thread of compaction moves some 100 to 200 MB/s" }
storeCompressionRatio: 0.6    # guess: keys and hashes do not shrink, the rest does
quantum: 1ms                  # choice: how long a long job may hold a core
# That commit did not model the following costs. The CPU times are 0, and the disk is that of the next table.
requestPerTransaction: 0ns
serialPerTransaction: 0ns
serialPerCopy: 0ns
storeReadCpu: 0ns
diskReadIops: { value: 73.4K/s, uncertainty: 43%, source: "measured: 4096 B read at scattered places by 32 threads at once; caches of a host that lends the disk may have answered, and few cores may have held it up" }
diskQueueDepth: 32               # limit of SATA; higher with NVMe
