# A validator on another continent is down for a while, and gets a snapshot of 400 MB over a round trip of 160 ms.
schema: aurigraph.sim/1
name: ocean
warmup: 3s
duration: 22s
drain: 2s
deployment:
  containers:
    - { role: validator, count: 2, cores: 2, memory: 2GB, region: home }
    - { role: validator, cores: 2, memory: 2GB, region: abroad }
network:
  window: 16MB
  peerBuffer: 32MB
  links: [ { from: home, to: abroad, latency: 80ms, bandwidth: 10Gbps } ]
consensus: { electionTimeout: 1s, heartbeat: 100ms, retainedEntries: 20, snapshotRate: 50MB }
batching: { maxDelay: 50ms }
crypto: { scheme: none }
workload:
  submitTo: validator
  accounts: { count: 1K }
  records: { existing: 400K }
  mix: [ { name: update, share: 100%, writes: 0, records: { changes: 1, size: 1KB } } ]
  stages: [ { rate: 200/s, for: rest } ]
faults: [ { at: 1s, crash: validator-3, restartAfter: 8s } ]
storage: { nonces: any }
