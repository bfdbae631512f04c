schema: aurigraph.sim/sweep/1
name: runs
scenario: tiny.yaml
vary:
  batching.maxDelay: [2ms, 5ms, 10ms, 20ms, 50ms]
  network: [lan-1g, lan-10g]
seeds: 1..20
