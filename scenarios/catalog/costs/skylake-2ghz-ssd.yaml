# The costs of a Skylake of 2 GHz, for an unknown disk: a SATA SSD, with ranges for other disks.
name: skylake-2ghz-ssd
base: skylake-2ghz
diskBandwidth: { value: 500MB/s, range: [150MB/s, 3GB/s], source: "guess: the source names no disk; from a busy SATA SSD to NVMe" }
diskReadIops: { value: 90K/s, range: [20K/s, 500K/s], source: "guess: the source names no disk; from a busy SATA SSD to NVMe" }
diskReadLatency: { value: 100us, range: [60us, 200us], source: "guess: the source names no disk; from NVMe to a busy SATA SSD" }
diskSyncLatency: { value: 200us, range: [30us, 2ms], source: "guess: the source names no disk; from one with a protected cache to one without" }
diskSyncOvertaking: 0
hostPerRead: { value: 0ns, source: "guess: no hypervisor emulates this disk on the same cores" }
hostPerWrittenByte: { value: 0ns, source: "guess: no hypervisor emulates this disk on the same cores" }
