# Option B with slim containers of 192 MB, as in its summary (the container file says 256). They add up to 3,968 MB; the summary says 4.3 GB.
# The runtime alone sets aside up to 120 of the 192 MB, so the store has only 10 MB.
# Validators and business nodes as in option-b.
name: option-b-slim192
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
    memory: 192MB
    follow: { value: full, among: [full, headers], source: "the source has slim nodes as full archives and as keepers of headers" }
    node: { threads: 512 }
    storage:
      cache: { value: 2MB, range: [1MB, 4MB], source: "guess: the source has 96MB; cut so that something is left for the load" }
      writeBuffer: { value: 8MB, range: [4MB, 8MB], source: "guess: the source has 2 x 64MB; cut so that something is left for the load" }
      writeBuffers: 1
  - role: slim
    count: 3
    nodes: 2
    cores: 6
    memory: 192MB
    follow: { value: full, among: [full, headers], source: "the source has slim nodes as full archives and as keepers of headers" }
    node: { threads: 512 }
    storage:
      cache: { value: 2MB, range: [1MB, 4MB], source: "guess: the source has 96MB; cut so that something is left for the load" }
      writeBuffer: { value: 8MB, range: [4MB, 8MB], source: "guess: the source has 2 x 64MB; cut so that something is left for the load" }
      writeBuffers: 1
