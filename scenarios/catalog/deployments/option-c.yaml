# 65 nodes in 15 containers, 184 cores (the source document says 162, but its parts add up to 184). It has 4x3 + 2x2 = 16 slim nodes in one place and
# 15 in another; here it is 3x3 + 3x2, as in option B. Write buffers of 3 x 128 MB exceed the limits, so they are reduced to leave room for
# the load.
name: option-c
process: container
containers:
  - role: validator
    count: 5
    nodes: 6
    cores: 16
    memory: 512MB
    node: { threads: 768 }
    storage:
      cache: 96MB
      writeBuffer: { value: 114MB, range: [57MB, 128MB], source: "guess: the source has 3 x 128MB; cut to leave room for the load" }
      writeBuffers: 1
  - role: business
    count: 4
    nodes: 5
    cores: 14
    memory: 448MB
    node: { threads: 768 }
    storage:
      cache: 96MB
      writeBuffer: { value: 66MB, range: [33MB, 100MB], source: "guess: the source has 3 x 128MB; cut to leave room for the load" }
      writeBuffers: 1
  - role: slim
    count: 3
    nodes: 3
    cores: 8
    memory: 256MB
    follow: { value: full, among: [full, headers], source: "the source has slim nodes as full archives and as keepers of headers" }
    node: { threads: 768 }
    storage:
      cache: { value: 6MB, range: [3MB, 20MB], source: "guess: the source has 96MB; cut to leave room for the load" }
      writeBuffer: { value: 12MB, range: [6MB, 24MB], source: "guess: the source has 3 x 128MB; cut to leave room for the load" }
      writeBuffers: 1
  - role: slim
    count: 3
    nodes: 2
    cores: 8
    memory: 256MB
    follow: { value: full, among: [full, headers], source: "the source has slim nodes as full archives and as keepers of headers" }
    node: { threads: 768 }
    storage:
      cache: { value: 6MB, range: [3MB, 20MB], source: "guess: the source has 96MB; cut to leave room for the load" }
      writeBuffer: { value: 12MB, range: [6MB, 24MB], source: "guess: the source has 3 x 128MB; cut to leave room for the load" }
      writeBuffers: 1
