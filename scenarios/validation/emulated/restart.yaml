# A design for 500,000 signed TPS whose leader restarts. `plan` chose it for the scenario `million` with the costs of the test machine,
# --survive node and --max-utilisation 50%. The times, the ramp and the fault were then set for a short run in slow motion:
#   aurigraph-sim run scenarios/validation/emulated/restart.yaml --live --emulate-hardware --slowdown 115
schema: aurigraph.sim/1
name: restart
description: A design for 500K signed transactions a second, through a restart of its leader
warmup: 700ms
duration: 3500ms
drain: 700ms
deployment:
  containers:
    - { role: validator, count: 5, cores: 3, memory: 6GB, disk: { size: 42GB } }
    - { role: business, count: 6, cores: 44, memory: 88GB, disk: { size: 10GB } }
    - { role: slim, count: 2, cores: 2, memory: 4GB, storage: { writeBuffer: 32MB }, disk: { size: 814021GB } }
  hosts:
    - { id: gateway-1, cores: 3, memory: 3GB, nic: 10Gbps, disk: { size: 10GB } }
    - { id: gateway-2, cores: 3, memory: 3GB, nic: 10Gbps, disk: { size: 10GB } }
  infrastructure:
    - { name: haproxy, host: gateway-1, cores: 2, memory: 512MB }
    - { name: prometheus, host: gateway-1, cores: 0.4, memory: 1GB }
    - { name: grafana, host: gateway-1, cores: 0.1, memory: 512MB }
    - { name: haproxy, host: gateway-2, cores: 2, memory: 512MB }
network:
  nic: 10Gbps
  default:
    latency:
      value: 0.25ms
      range:
        - 0.1ms
        - 0.25ms
      source: "guess: half of the round trips of 0.2 to 0.5 ms between idle servers in one hall"
  window: 130MB
consensus: { electionTimeout: 120ms, heartbeat: 40ms, heartbeatJitter: 5ms, appendDelay: 10ms, dissemination: parallel }
batching: { maxDelay: 30ms }
mempool: { maxBytes: 73MB }
workload:
  stages:
    - { rampTo: 500000/s, over: 500ms }
    - { rate: 500000/s, for: rest }
  accounts: { count: 1M }
  transactionSize: 250B
  client: { protocol: grpc-batch, failover: true }
crypto: { scheme: ed25519, verify: ingress }
storage: { state: memory, checkpointInterval: 5s, nonces: ordered, writeBuffers: 1 }
costs:
  base: restart-costs.yaml
  diskBandwidth: 2GB/s
  diskSyncLatency: 100us
  diskReadIops: 250K/s
  diskReadLatency: 80us
  diskReadBandwidth: 2GB/s
faults:
  - { at: 1s, crash: leader, restartAfter: 1s }
thresholds:
  - lost == 0
  - committedTps >= 494726
