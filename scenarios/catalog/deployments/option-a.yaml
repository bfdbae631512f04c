# 36 nodes in 13 containers (the source document says 40, but its parts add up to 36). Only the nodes and memory of validators and business nodes
# are stated for this option; the rest is the same as in the baseline.
name: option-a
process: container
containers:
  - role: validator
    count: 3
    nodes: 4
    cores: { value: 8, range: [8, 12], source: "guess: not stated for this option; 8 in the baseline, 12 in option B" }
    memory: 448MB
    node:
      threads: { value: 256, range: [256, 512], source: "guess: not stated for this option; 256 in the baseline, 512 in option B" }
    storage:
      cache: { value: 147MB, range: [75MB, 190MB], source: "guess: not stated; 512MB in the baseline; cut to leave room for the load" }
      writeBuffer: 64MB  # not stated for this option; the same as in all others
      writeBuffers: 1
  - role: business
    count: 4
    nodes: 3
    cores: { value: 8, range: [8, 11], source: "guess: not stated for this option; 8 in the baseline, 11 in option B" }
    memory: 448MB
    node:
      threads: { value: 256, range: [256, 512], source: "guess: not stated for this option; 256 in the baseline, 512 in option B" }
    storage:
      cache: { value: 147MB, range: [75MB, 190MB], source: "guess: not stated; 256MB in the baseline; cut to leave room for the load" }
      writeBuffer: 64MB
      writeBuffers: 1
  - role: slim
    count: 6
    nodes: 2
    cores: { value: 4, range: [4, 6], source: "guess: not stated for this option; 4 in the baseline, 6 in option B" }
    memory: 256MB  # not stated for this option; the same as in all others
    follow: { value: full, among: [full, headers], source: "the source has slim nodes as full archives and as keepers of headers" }
    node:
      threads: { value: 256, range: [256, 512], source: "guess: not stated for this option; 256 in the baseline, 512 in option B" }
    storage:
      cache: { value: 35MB, range: [10MB, 35MB], source: "guess: not stated" }
      writeBuffer: { value: 32MB, range: [16MB, 32MB], source: "guess: not stated; 64MB in the baseline; cut to leave room for the load" }
      writeBuffers: 1
