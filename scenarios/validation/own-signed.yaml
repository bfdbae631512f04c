# Our own node live (commit cbf01661): what networks of one, three, four and seven validators with a business node carry at most on the two cores of one
# machine, each transaction signed with Ed25519. Rows of own-signed.csv set the number of validators; the load is more than any of them carries.
#
# From the runs: two cores, Ed25519, batches closed at 20 ms; core time beside signatures as in own-open.yaml.
# Fitted, one of four points: the check of a signature, to 42.8K TPS with one validator; what the driver of the load takes of the cores is in it.
schema: aurigraph.sim/1
name: own-signed
description: Own node live, what it carries at most with signatures
seed: 1
warmup: 3s
duration: 5s
drain: 1s

deployment:
  name: own-signed
  hosts:
    - { id: here, cores: 2, memory: 8GB }
  containers:
    - { role: validator, count: 1, cores: 2, memory: 512MB, host: here, cpuLimit: quota }
    - { role: business, count: 1, cores: 2, memory: 2GB, host: here, cpuLimit: quota }

network:
  nic: 25Gbps
  default: { latency: 30us }
  local: { latency: 30us, bandwidth: 25Gbps }

consensus:
  electionTimeout: { min: 500ms, max: 1s }
  heartbeat: 100ms

batching: { maxDelay: 20ms }
mempool: { maxBytes: 16MB }
storage: { engine: memory }
crypto: { scheme: ed25519 }
node: { threads: 8 }

costs:
  name: own-node-signed
  base: free
  messageConstant: { value: 5us, source: "guess of the reference table" }
  messagePerByte: { value: 0.2ns, source: "guess of the reference table" }
  verifySignature: { value: 44.7us, source: "fitted: 42.8K TPS with one validator" }
  hashPerByte: { value: 0.5ns, source: "measured: SHA-256, reference table" }
  batchPerTransaction: { value: 0.7us, source: "as in own-open.yaml" }
  applyPerTransaction: { value: 0.4us, source: "as in own-open.yaml" }
  contextSwitch: { value: 3us, source: "guess of the reference table" }
  diskSyncLatency: { value: 260us, source: "measured: median for 4 KB on a virtual disk, reference table" }
  diskBandwidth: { value: 500MB/s, source: "guess of the reference table" }

workload:
  transactionSize: 250B
  submitTo: business
  stages:
    - { rate: 60K/s, for: rest }
