# etcd 3.2.0 as its documentation measures it (page "Performance" of the operations guide): three machines of 8 vCPUs, 16 GB and an SSD in one zone of a public cloud, a fourth with the
# clients; keys of 8 B, values of 256 B. Rows of etcd.csv set the number of clients and whom they talk to.
#
# From the page: machines, sizes, clients; requests gathered in batches; applying in log order through the storage engine, "tens of microseconds" a request; a write takes a round trip
# and a durable write at least; "several hundred microseconds" at most for a round trip in a datacenter, "often lower than 1 ms" for a durable write on an SSD.
# Fitted, one of three points: applying a request, to 44,341 writes/s by 1,000 clients of the leader.
# Assumed, from the upper ends of those ranges and before the first run: 0.3 ms for a round trip, 1 ms for a durable write; 512 batches under way, as many appends as its source lets be unanswered; 50 us of cores
# for a request through gRPC, which is far from what eight of them can do; 2 Gbps a vCPU.
schema: aurigraph.sim/1
name: etcd
description: etcd, three members, clients that wait for answers
seed: 1
warmup: 3s   # elections take up to 2 s
duration: 4s
drain: 1s

deployment:
  name: etcd
  containers:
    - { role: validator, count: 3, cores: 8, memory: 16GB }

network:
  nic: 16Gbps
  default: { latency: 150us }

consensus:
  dissemination: leader
  electionTimeout: { min: 1s, max: 2s }
  heartbeat: 100ms
  maxAppendBytes: 1MB

batching: { policy: waiting, underWay: 512, maxBytes: 1MB }

storage: { engine: memory, nonces: any }
crypto: { scheme: none }

costs:
  name: etcd
  base: free
  requestPerTransaction: { value: 50us, source: "guess: a call through gRPC in Go, received, decoded and answered" }
  applyPerTransaction: { value: 22.5us, source: "fitted: 44,341 writes/s by 1,000 clients of the leader" }
  diskSyncLatency: { value: 1ms, source: "documentation: for SSDs often lower than 1 ms; its upper end" }
  diskBandwidth: { value: 240MB/s, source: "guess: what the provider promised for a large persistent SSD then; 50 GB have less, and it does not bind" }
  quantum: 200us   # groups of arrivals span a quarter of it

workload:
  transactionSize: 264B
  arrival: { closed: { clients: 1, think: 0ms } }
  client: { latency: 150us }
  submitTo: leader
  stages:
    - { rate: 200K/s, for: rest }
