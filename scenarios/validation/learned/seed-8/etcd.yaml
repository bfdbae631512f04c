schema: aurigraph.sim/1
name: etcd
description: Three members of etcd on one machine take writes of 256 bytes
warmup: 4s
duration: 6s
drain: 1s

# Describe your own cluster here.
deployment:
  hosts:
    - { id: here, cores: 2, memory: 25273MB }
  containers:
    - { role: validator, count: 3, cores: 0.3, cpuLimit: quota, memory: 2GB, host: here }

network:                                # loopback; a guess
  nic: 25Gbps
  default: { latency: 10us }
  local: { latency: 10us }

costs: etcd-costs.yaml

workload:
  transactionSize: 264B                 # a key of 8 B and its value
  accounts: { count: 4K }               # keys
  submitTo: leader
  client: { latency: 617us }            # a trivial request there and back, so that finality is what a client measures
  stages:
    - { rate: 0/s, for: 3s }            # the first election takes up to 2 s
    - { rate: 677/s, for: rest }

# How etcd works, with its default settings. Values travel in the leader's appends, and the requests that wait go together in the next round.
# The leader writes one round while the followers write the one before.
consensus:
  dissemination: leader
  electionTimeout: { min: 1s, max: 2s }
  heartbeat: 100ms
  maxAppendBytes: 1MB
  retainedEntries: 100K                 # --snapshot-count
batching: { policy: waiting, underWay: 2, maxBytes: 1MB }
storage: { engine: memory, nonces: any }
crypto: { scheme: none }
