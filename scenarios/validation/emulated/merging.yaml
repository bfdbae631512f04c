# Merging limits this store: it is 100 times as large as its first level, so each byte is rewritten about ten times.
schema: aurigraph.sim/1
name: merging
warmup: 3s
duration: 3s
drain: 0s
deployment: { containers: [ { role: validator, cores: 12, memory: 4GB } ] }
consensus: { electionTimeout: 300ms, heartbeat: 50ms }
batching: { maxDelay: 10ms, maxTransactions: 500 }
mempool: { maxTransactions: 20000 }
crypto: { scheme: none }
storage: { state: memory, checkpointInterval: 30s, nonces: ordered, writeBuffer: 1MB, cache: 64MB, mergeThreads: 1 }
costs: { base: merging-costs.yaml, diskBandwidth: 10GB/s, diskReadBandwidth: 10GB/s, diskSyncLatency: 50us }
workload:
  submitTo: validator
  accounts: { count: 1K }
  records: { existing: 1M }
  mix: [ { name: issue, share: 100%, size: 128B, writes: 0, records: { creates: 1, size: 400B } } ]
  stages: [ { rate: 300K/s, for: rest } ]
