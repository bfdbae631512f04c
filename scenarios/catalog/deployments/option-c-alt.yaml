# Option C of the optimization guide: 68 nodes in 14 containers (the guide says 72 in one place and 68 in another; its parts add up
# to 68), 168 cores. Threads, caches and write buffers as in option-c, reduced to leave room for the load.
name: option-c-alt
process: container
containers:
  - role: validator
    count: 4
    nodes: 6
    cores: 16
    memory: 320MB
    node: { threads: 768 }
    storage:
      cache: { value: 34MB, range: [17MB, 50MB], source: "guess: the source has 96MB; cut to leave room for the load" }
      writeBuffer: { value: 32MB, range: [16MB, 48MB], source: "guess: the source has 3 x 128MB; cut to leave room for the load" }
      writeBuffers: 1
  - role: business
    count: 4
    nodes: 5
    cores: 14
    memory: 256MB
    node: { threads: 768 }
    storage:
      cache: { value: 6MB, range: [3MB, 20MB], source: "guess: the source has 96MB; cut to leave room for the load" }
      writeBuffer: { value: 12MB, range: [6MB, 24MB], source: "guess: the source has 3 x 128MB; cut to leave room for the load" }
      writeBuffers: 1
  - role: slim
    count: 6
    nodes: 4
    cores: 8
    memory: 256MB  # not stated; the same as in option-c
    follow: { value: full, among: [full, headers], source: "the source has slim nodes as full archives and as keepers of headers" }
    node: { threads: 768 }
    storage:
      cache: { value: 6MB, range: [3MB, 20MB], source: "guess: the source has 96MB; cut to leave room for the load" }
      writeBuffer: { value: 12MB, range: [6MB, 24MB], source: "guess: the source has 3 x 128MB; cut to leave room for the load" }
      writeBuffers: 1
