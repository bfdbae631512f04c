# Overloads three validators and a business node, which share two cores with the load driver.
schema: aurigraph.sim/1
name: nodes
warmup: 10s
duration: 10s
deployment:
  hosts: [ { id: here, cores: 2, memory: 8GB } ]
  containers:
    - { role: validator, count: 3, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
    - { role: business, cores: 2, memory: 1GB, host: here, cpuLimit: quota }
network: { nic: 25Gbps, window: 32MB, default: { latency: 30us } }
consensus: { electionTimeout: 2s, heartbeat: 200ms, dissemination: leader }
batching: { maxDelay: 15ms }
storage: { state: memory, checkpointInterval: 5s, nonces: ordered }
crypto: { scheme: none }
workload: { transactionSize: 250B, accounts: { count: 1M }, stages: [ { rate: 800K/s, for: rest } ] }
