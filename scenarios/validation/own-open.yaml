# A small network under an open load. Its costs are those of the node of commit cbf01661; no table uses them.
# Four validators and a business node, each a process, on the two cores of one machine, with an open load
# of 250 B transactions without signatures. The driver of the load is left out: it takes a part of the cores that is not documented for this machine.
#
# From the runs: two cores, batches closed at 50 ms, durable on three of four disks; core time a transaction, messages included: 0.7 us for a validator, 1.5 us for the business node.
# Assumed: how those two divide into kinds of work, and 0.26 ms for a durable write, the median that the reference table gives for a virtual disk. Nothing is fitted.
schema: aurigraph.sim/1
name: own-open
description: Own node live, open load without signatures
seed: 1
warmup: 5s
duration: 10s
drain: 5s

deployment:
  name: own-open
  hosts:
    - { id: here, cores: 2, memory: 8GB }
  containers:
    - { role: validator, count: 4, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, count: 1, cores: 2, memory: 2GB, host: here, cpuLimit: quota }

network:
  nic: 25Gbps
  default: { latency: 30us }
  local: { latency: 30us, bandwidth: 25Gbps }

consensus:
  electionTimeout: { min: 500ms, max: 1s }
  heartbeat: 100ms

batching: { maxDelay: 50ms }
mempool: { maxBytes: 64MB }
storage: { engine: memory }
crypto: { scheme: none }

costs:
  name: own-node
  base: free
  messageConstant: { value: 5us, source: "guess of the reference table" }
  messagePerByte: { value: 0.2ns, source: "guess of the reference table" }
  hashPerByte: { value: 0.5ns, source: "measured: SHA-256, reference table" }
  batchPerTransaction: { value: 0.7us, source: "guess: what is left of the business node's 1.5 us beside applying, hashing and four copies" }
  applyPerTransaction: { value: 0.4us, source: "guess: what is left of a validator's 0.7 us beside hashing and messages" }
  contextSwitch: { value: 3us, source: "guess of the reference table" }
  diskSyncLatency: { value: 260us, source: "measured: median for 4 KB on a virtual disk, reference table" }
  diskBandwidth: { value: 500MB/s, source: "guess of the reference table" }

workload:
  transactionSize: 250B
  submitTo: business
  stages:
    - { rate: 150K/s, for: rest }
