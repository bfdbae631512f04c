# The design option-b-million with cores as slow as the owners' Skylake, through two whole checkpoints and a restart of its leader:
#   aurigraph-sim run scenarios/validation/emulated/million.yaml --live --emulate-hardware --slowdown 90
# Slow motion cannot make cores slower than the rest. The test machine, an EPYC, is 2.25 times as fast as the Skylake (see `machineSpeed`
# in their cost tables). So here the load, the disks, the NICs and the scenario's timers are 2.25 times as fast: 2.25M TPS stand for 1M.
# Checkpoints stand for one every 3 s instead of 5 s, which shortens the run.
schema: aurigraph.sim/1
name: million-on-slow-cores
description: The design for 1.0M signed transactions a second on Option B's hardware, 2.25 times as fast except for its cores
seed: 2
warmup: 300ms
duration: 2900ms
drain: 200ms
deployment:
  containers:
    - { role: validator, count: 4, cores: 12, memory: 384MB }
    - { role: business, count: 4, cores: 11, memory: 320MB }
    - { role: slim, count: 2, cores: 6, memory: 256MB, storage: { writeBuffer: 32MB } }
network: { nic: 22.5Gbps, default: { latency: 111us }, window: 16MB }
consensus: { electionTimeout: 53ms, heartbeat: 18ms, heartbeatJitter: 2ms, appendDelay: 4400us }
batching: { maxTransactions: 100K, maxDelay: 4400us }
workload:
  stages: [ { rate: 2.25M/s, for: rest } ]
  accounts: { count: 1M }
  transactionSize: 250B
  client: { protocol: grpc-batch, failover: true }
crypto: { scheme: ed25519, verify: ingress }
storage: { state: memory, accountSize: 125B, checkpointInterval: 1333ms, writeBuffers: 1, nonces: any }
costs: { base: epyc-milan-ssd, diskBandwidth: 4500MB/s, diskSyncLatency: 44us }  # NVMe; a SATA SSD has 1125MB/s and 89us
faults:
  - { at: 1500ms, crash: leader, restartAfter: 220ms }
thresholds:
  - lost == 0
