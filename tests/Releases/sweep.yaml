schema: aurigraph.sim/sweep/1
name: delays
scenario: small.yaml
vary:
  batching.maxDelay: [5ms, 20ms]
