schema: aurigraph.sim/1
name: contracts
description: Transfers, swaps on ten hot pools, and a few large documents. Runs in simulation, and with `run --live`.
warmup: 3s
duration: 5s
deployment:
  containers:
    - { role: validator, count: 3, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
network: lan-10g
costs: skylake-2ghz
consensus: { electionTimeout: 500ms, heartbeat: 100ms }
crypto: { scheme: none }
storage: { state: memory, checkpointInterval: 5s }
node: { applyParallelism: 2 }
workload:
  accounts: { count: 100K }
  mix:
    - { name: transfer, share: 70% }
    - { name: swap, share: 29%, size: 600B, cpu: 100us, reads: 3, writes: 2, hot: { accounts: 10, share: 30% } }
    - { name: document, share: 1%, size: 12KB }
  stages: [ { rate: 2K/s, for: rest } ]
thresholds:
  - lost == 0
  - committedTps >= 1900
