# LogCabin as measured in chapter 10 of Ongaro's thesis (2014): one client process with 1, 10 or 100 threads talks to the leader of 1 to 5 servers and sets values of
# 1,024 B, each thread one at a time. Rows of logcabin.csv set the numbers of servers and clients.
#
# From the thesis: four cores with eight hardware threads, gigabit Ethernet, a durable write of a kilobyte in about 0.25 ms, an in-memory state machine, no compaction, up to 1 MB in
# one append, the leader's disk written beside replication, consensus state under one lock.
# Fitted, two of fifteen points: the one-way time of a message, wire and threads of both ends, to 1 server with 1 client; the time under the lock to 1 server with 100 clients.
# Assumed: a copy for a follower keeps the leader's one sending thread busy for as long as it is on the wire, 1,024 x 8 / 10^9 = 8.19 us. That lies near the slope that follows from
# the points of 100 clients, and was assumed with that slope in view, so for 2 to 5 servers those points test its shape more than its level. Further: one append under way at a time, as the thesis describes it for the program before it pipelined ("we are still investigating the best policy" is all it says of the one measured);
# 300 MB/s of disk, a middle of that model's sizes; and no other cost.
schema: aurigraph.sim/1
name: logcabin
description: LogCabin, clients that wait for answers
seed: 1
warmup: 1s
duration: 4s
drain: 1s

deployment:
  name: logcabin
  containers:
    - { role: validator, count: 3, cores: 8, memory: 8GB }

network:
  nic: 1Gbps
  default: { latency: 192us }

consensus:
  dissemination: leader
  electionTimeout: { min: 150ms, max: 300ms }
  heartbeat: 50ms
  maxAppendBytes: 1MB

batching: { policy: waiting, underWay: 1, maxBytes: 1MB }

storage: { engine: memory, nonces: any }
crypto: { scheme: none }

costs:
  name: logcabin
  base: free
  serialPerTransaction: { value: 33.9us, source: "fitted: 29,464 writes/s by 100 clients of 1 server" }
  serialPerCopy: { value: 8.19us, source: "assumed: 1,024 B at 1 Gbps" }
  diskSyncLatency: { value: 0.25ms, source: "thesis, section 10.3: about 0.25 ms to write one kilobyte durably" }
  diskBandwidth: { value: 300MB/s, source: "guess: an Intel DC S3500 writes 100 to 450 MB/s, by its size" }
  quantum: 40us   # groups of arrivals span a quarter of it

workload:
  transactionSize: 1024B
  arrival: { closed: { clients: 1, think: 0ms } }
  client: { latency: 192us }
  submitTo: leader
  stages:
    - { rate: 200K/s, for: rest }
