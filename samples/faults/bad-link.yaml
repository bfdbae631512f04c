# The link between two validators loses packets, gets slow and narrow.
schema: aurigraph.sim/1
name: bad-link
warmup: 1s
duration: 8s
drain: 20s
costs: skylake-2ghz
deployment:
  containers:
    - { role: validator, count: 5, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
workload: { accounts: { count: 1K }, stages: [{ rate: 200/s, for: rest }] }
faults:
  - { at: 3s, link: { from: validator-1, to: validator-2 }, latency: 20ms, loss: 0.05, bandwidth: 1Mbps, for: 3s }
thresholds:
  - lost == 0
  - finality.p95 < 200ms
