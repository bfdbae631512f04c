#!/bin/bash
# Usage: nodes.sh start|throughput FOLDER PROGRAM...
#
# Runs three validators and a business node live, with each program in turn, for three rounds. The nodes keep their files in FOLDER.
#   start       prints the p95 finality of each of the first seconds, at 600 signed HTTP requests a second
#   throughput  overloads the nodes, and prints what they commit over the load driver's protocol and over grpc-batch
# Needs jq.
set -euo pipefail
[[ $# -ge 3 && $1 =~ ^(start|throughput)$ ]] || { echo 'Usage: nodes.sh start|throughput FOLDER PROGRAM...' >&2; exit 2; }
folder=$(mktemp -d -p "$2")
trap 'rm -r "$folder"' EXIT

cat > "$folder/nodes.yaml" << 'END'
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
END

run() { "$program" run "$folder/nodes.yaml" --live --json --quiet --no-history --out "$folder" "$@"; }

start() {
  run --set warmup=0s --set 'workload.stages[0].rate=600/s' --set workload.client.protocol=http --set crypto.scheme=ed25519 \
    --set consensus.electionTimeout=500ms --set consensus.heartbeat=100ms > /dev/null
  awk -F , -v program="$program" '
    NR == 1 { for (i = 1; i <= NF; i++) if ($i == "finalityP95Ms") column = i; printf "%s:", program }
    NR > 1 && $column != "" { printf " %d", $column }
    END { print " ms" }' "$folder/nodes/timeline.csv"
}

throughput() {
  for protocol in driver grpc-batch; do
    run --set "workload.client.protocol=$protocol" | jq -r --arg program "$program" \
      '"\($program) \(.clientProtocol): \(.throughput.committedTps | round) TPS, \([.containers[].memoryPeak / 1e6 | round]) MB"'
  done
}

for _ in 1 2 3; do
  for program in "${@:3}"; do "$1"; done
done
