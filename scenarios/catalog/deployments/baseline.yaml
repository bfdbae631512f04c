# 26 nodes in 14 containers, 88 cores. The source document has one cache, one write buffer of 64 MB and 256 threads. With a runtime of 100 MB, the
# stated caches exceed the limits, so they are reduced to leave room for the load.
name: baseline
process: container
containers:
  - role: validator
    count: 4
    nodes: 3
    cores: 8
    memory: 512MB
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
    follow: { value: full, among: [full, headers], source: "the source has slim nodes as full archives and as keepers of headers" }
    node: { threads: 256 }
    storage:
      cache: { value: 35MB, range: [16MB, 64MB], source: "guess: not stated" }
      writeBuffer: { value: 32MB, range: [16MB, 64MB], source: "guess: the source has 64MB; cut to leave room for the load" }
      writeBuffers: 1
