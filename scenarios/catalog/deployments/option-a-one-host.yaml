# The containers of option-a on the production machine of the source document: 16 virtual processors, 49 GB, one software bridge, one disk
# (as in `costs`). The limits add up to 80 cores, on 16. option-a.yaml explains the sizes.
# Container engines limit CPU time with quotas that apply to all cores together, hence `quota`. The period is the default of Linux.
# With this overcommitment, the cores are busy long before most containers reach their quota.
# The source document mentions six other containers but names only four; `others` stands for the remaining two.
name: option-a-one-host
process: container
quotaPeriod: 100ms
hosts:
  - id: h1
    cores: 16
    memory: 49GB
    smtYield: { value: 1.0, range: [0.6, 1.0], source: "guess: whether a virtual processor is a core, or a hardware thread beside a busy one" }
infrastructure:
  - name: redis
    host: h1
    cores: { value: 0.25, range: [0.1, 0.5], source: "guess: not stated" }
    memory: { value: 512MB, range: [512MB, 1GB], source: "guess: not stated for this option; 512MB in the baseline, 1GB in option B" }
  - name: postgres
    host: h1
    cores: { value: 0.25, range: [0.1, 0.5], source: "guess: not stated" }
    memory: { value: 1GB, range: [500MB, 2GB], source: "guess: not stated" }
  - name: prometheus
    host: h1
    cores: { value: 0.25, range: [0.1, 0.5], source: "guess: not stated" }
    memory: { value: 500MB, range: [250MB, 1GB], source: "guess: not stated" }
  - name: grafana
    host: h1
    cores: { value: 0.05, range: [0.02, 0.1], source: "guess: not stated" }
    memory: { value: 200MB, range: [100MB, 400MB], source: "guess: not stated" }
  - name: others
    host: h1
    cores: { value: 0.2, range: [0.1, 0.5], source: "guess: not stated" }
    memory: { value: 400MB, range: [200MB, 800MB], source: "guess: not stated" }
containers:
  - role: validator
    count: 3
    nodes: 4
    cores: { value: 8, range: [8, 12], source: "guess: not stated for this option; 8 in the baseline, 12 in option B" }
    memory: 448MB
    host: h1
    cpuLimit: quota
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
    host: h1
    cpuLimit: quota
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
    host: h1
    cpuLimit: quota
    follow: { value: full, among: [full, headers], source: "the source has slim nodes as full archives and as keepers of headers" }
    node:
      threads: { value: 256, range: [256, 512], source: "guess: not stated for this option; 256 in the baseline, 512 in option B" }
    storage:
      cache: { value: 35MB, range: [10MB, 35MB], source: "guess: not stated" }
      writeBuffer: { value: 32MB, range: [16MB, 32MB], source: "guess: not stated; 64MB in the baseline; cut to leave room for the load" }
      writeBuffers: 1
