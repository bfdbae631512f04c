# 51 nodes in 14 containers, 128 cores (the source document says 142, but its parts add up to 128). Slim containers have 256 MB, as in the
# container file (the summary says 192, see option-b-slim192). The stated caches and write buffers exceed the limits, so they are reduced to
# leave room for the load. option-b-as-guided has the guide's own memory budget, and option-b-as-written the settings of the
# container file.
name: option-b
process: container
containers:
  - role: validator
    count: 4
    nodes: 5
    cores: 12
    memory: 384MB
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
    follow: { value: full, among: [full, headers], source: "the source has slim nodes as full archives and as keepers of headers" }
    node: { threads: 512 }
    storage:
      cache: { value: 10MB, range: [5MB, 30MB], source: "guess: the source has 96MB; cut to leave room for the load" }
      writeBuffer: { value: 32MB, range: [16MB, 48MB], source: "guess: the source has 2 x 64MB; cut to leave room for the load" }
      writeBuffers: 1
