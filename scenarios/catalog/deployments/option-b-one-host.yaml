# The containers of option-b on the production machine of the source document: 16 virtual processors, 49 GB, one software bridge, one disk
# (as in `costs`). The limits add up to 128 cores, on 16. option-b.yaml explains the sizes.
# Container engines limit CPU time with quotas that apply to all cores together, hence `quota`. The period is the default of Linux.
# With this overcommitment, the cores are busy long before most containers reach their quota.
# The source document mentions six other containers but names only four; `others` stands for the remaining two.
name: option-b-one-host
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
    memory: 1GB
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
    nodes: 5
    cores: 12
    memory: 384MB
    host: h1
    cpuLimit: quota
    node: { threads: 512 }
    storage:
      cache: { value: 38MB, range: [19MB, 80MB], source: "guess: the source has 200MB and 100MB; cut to leave room for the load" }
      writeBuffer: 64MB
      writeBuffers: 1  # as in the guide's budget; the container file has 2
  - role: business
    count: 4
    nodes: 4
    cores: 11
    memory: 320MB
    host: h1
    cpuLimit: quota
    node: { threads: 512 }
    storage:
      cache: { value: 26MB, range: [13MB, 50MB], source: "guess: the source has 128MB; cut to leave room for the load" }
      writeBuffer: 64MB
      writeBuffers: 1  # the stated 2 do not fit
  - role: slim
    count: 3
    nodes: 3
    cores: 6
    memory: 256MB
    host: h1
    cpuLimit: quota
    follow: { value: full, among: [full, headers], source: "the source has slim nodes as full archives and as keepers of headers" }
    node: { threads: 512 }
    storage:
      cache: { value: 10MB, range: [5MB, 30MB], source: "guess: the source has 96MB; cut to leave room for the load" }
      writeBuffer: { value: 32MB, range: [16MB, 48MB], source: "guess: the source has 2 x 64MB; cut to leave room for the load" }
      writeBuffers: 1
  - role: slim
    count: 3
    nodes: 2
    cores: 6
    memory: 256MB
    host: h1
    cpuLimit: quota
    follow: { value: full, among: [full, headers], source: "the source has slim nodes as full archives and as keepers of headers" }
    node: { threads: 512 }
    storage:
      cache: { value: 10MB, range: [5MB, 30MB], source: "guess: the source has 96MB; cut to leave room for the load" }
      writeBuffer: { value: 32MB, range: [16MB, 48MB], source: "guess: the source has 2 x 64MB; cut to leave room for the load" }
      writeBuffers: 1
