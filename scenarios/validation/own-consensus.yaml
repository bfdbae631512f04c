# Our own replicated log live (commit cbf01661): three processes on the two cores of one machine, entries of 256 B handed to the leader in
# its own process, one at a time; an entry counts when the leader commits it. The row of DotNext was measured on the same machine in turns with ours: what another implementation does there,
# and no prediction of it.
#
# From the runs: three processes, one flush for all that waits. Assumed: the costs of the reference table, as they stood on 2026-12-01. Nothing is fitted.
schema: aurigraph.sim/1
name: own-consensus
description: Own replicated log live, one entry at a time
seed: 1
warmup: 1s
duration: 4s
drain: 1s

deployment:
  name: own-consensus
  hosts:
    - { id: here, cores: 2, memory: 8GB }
  containers:
    - { role: validator, count: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }

network:
  nic: 25Gbps
  default: { latency: 30us }
  local: { latency: 30us, bandwidth: 25Gbps }

consensus:
  dissemination: leader
  electionTimeout: { min: 500ms, max: 1s }
  heartbeat: 100ms

batching: { policy: waiting, underWay: 1 }
storage: { engine: memory }
crypto: { scheme: none }

costs:
  name: own-consensus
  base: free
  messageConstant: { value: 5us, source: "guess of the reference table" }
  messagePerByte: { value: 0.2ns, source: "guess of the reference table" }
  hashConstant: { value: 400ns, source: "guess of the reference table" }
  hashPerByte: { value: 0.5ns, source: "measured: SHA-256, reference table" }
  contextSwitch: { value: 3us, source: "guess of the reference table" }
  diskSyncLatency: { value: 260us, source: "measured: median for 4 KB on a virtual disk, reference table" }
  diskBandwidth: { value: 500MB/s, source: "guess of the reference table" }
  quantum: 40us

workload:
  transactionSize: 256B
  arrival: { closed: { clients: 1, think: 0ms } }
  submitTo: leader
  stages:
    - { rate: 200K/s, for: rest }
