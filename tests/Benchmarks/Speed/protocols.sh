#!/bin/bash
# Usage: protocols.sh PROGRAM [OPTION of run]...
#
# Runs one validator and one business node live with each client protocol, and prints the CPU time of the business node per transaction.
# Needs jq.
set -euo pipefail
program=${1:?Name the program.}
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT

cat > "$folder/protocols.yaml" << 'END'
schema: aurigraph.sim/1
name: protocols
warmup: 15s
duration: 6s
deployment: { containers: [ { role: validator, cores: 2, memory: 1GB }, { role: business, cores: 2, memory: 1GB } ] }
consensus: { electionTimeout: 1s, heartbeat: 200ms }
batching: { maxDelay: 100ms }
crypto: { scheme: ed25519 }
storage: { state: memory, checkpointInterval: 10m, nonces: ordered }
workload: { stages: [ { rate: 6K/s, for: rest } ] }
END

for protocol in driver grpc-batch grpc http; do
  "$program" run "$folder/protocols.yaml" --live --json --quiet --no-history --out "$folder" \
    --set "workload.client.protocol=$protocol" "${@:2}" \
    | jq -r '.throughput.committedTps as $tps | (.containers[1] | .cpuUtilisation * .cores) as $cores
      | "\(.clientProtocol): \($tps | round) TPS, \($cores / $tps * 1e6 | round) us"'
done
