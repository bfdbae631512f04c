# How long may a batch wait for more transactions? Twelve runs of the quickstart.
schema: aurigraph.sim/sweep/1
name: batch-delay
scenario: ../quickstart.yaml
vary:
  batching.maxDelay: [1ms, 3ms, 10ms]
  network: [lan-1g, lan-10g]
seeds: 1..2
# Batches that wait longer need fewer writes, but delay finality.
figures: [finality.p95, container.diskUtilisation.max]
pareto: [container.diskUtilisation.max, finality.p95]
