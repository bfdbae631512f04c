# The containers of baseline on the production machine of the source document: 16 virtual processors, 49 GB, one software bridge, one disk
# (as in `costs`). The limits add up to 88 cores, on 16. baseline.yaml explains the sizes.
# Container engines limit CPU time with quotas that apply to all cores together, hence `quota`. The period is the default of Linux.
# With this overcommitment, the cores are busy long before most containers reach their quota.
# The source document mentions six other containers but names only four; `others` stands for the remaining two.
name: baseline-one-host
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
    memory: 512MB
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
    count: 4
    nodes: 3
    cores: 8
    memory: 512MB
    host: h1
    cpuLimit: quota
    node: { threads: 256 }
    storage:
      cache: { value: 195MB, range: [100MB, 250MB], source: "guess: the source has 512MB, as much as the container; cut to leave room for the load" }
      writeBuffer: 64MB
      writeBuffers: 1
  - role: business
    count: 4
    nodes: 2
    cores: 8
    memory: 512MB
    host: h1
    cpuLimit: quota
    node: { threads: 256 }
    storage:
      cache: { value: 195MB, range: [100MB, 256MB], source: "guess: the source has 256MB; cut to leave room for the load" }
      writeBuffer: 64MB
      writeBuffers: 1
  - role: slim
    count: 6
    nodes: 1
    cores: 4
    memory: 256MB
    host: h1
    cpuLimit: quota
    follow: { value: full, among: [full, headers], source: "the source has slim nodes as full archives and as keepers of headers" }
    node: { threads: 256 }
    storage:
      cache: { value: 35MB, range: [16MB, 64MB], source: "guess: not stated" }
      writeBuffer: { value: 32MB, range: [16MB, 64MB], source: "guess: the source has 64MB; cut to leave room for the load" }
      writeBuffers: 1
