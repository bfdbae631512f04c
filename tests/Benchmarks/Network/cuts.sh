#!/usr/bin/env bash
# Drops all packets between two network namespaces, and prints how long after each cut the first transaction is final. Needs root, ip and nft.
#   cuts.sh PROGRAM TIMEOUT_MS LAYOUT SECONDS...
# PROGRAM is the executable aurigraph-sim, TIMEOUT_MS the shortest election timeout, and SECONDS the length of a cut. LAYOUT says what is cut off:
#   business  the business node with the driver
#   quorum    two of four validators, so that an election follows
#   driver    the driver
set -euo pipefail
(( $# >= 4 )) || { sed -n '2,7s/^# //p' "$0" >&2; exit 2; }
program=$(realpath "$1") timeout_ms=$2 layout=$3
shift 3
case $layout in
  business) cut_off='business-1 driver' ;;
  quorum) cut_off='validator-3 validator-4' ;;
  driver) cut_off=driver ;;
  *) echo "LAYOUT is business, quorum or driver, not $layout." >&2; exit 2 ;;
esac
nodes=(business-1 validator-1 validator-2 validator-3 validator-4)
space=aurigraph-cuts-$$
folder=$(mktemp -d)
started=()

finish() {
  kill -KILL "${started[@]}" || true
  wait
  ip netns delete "$space-1" || true
  ip netns delete "$space-2" || true
  rm -rf "$folder"
} 2> /dev/null
trap finish EXIT

side_of() { [[ " $cut_off " == *" $1 "* ]] && echo 2 || echo 1; }

start() {
  local name=$1
  shift
  ip netns exec "$space-$(side_of "$name")" "$program" "$@" > "$folder/$name.log" 2>&1 &
  started+=($!)
}

# Runs beside business-1, and ends when it counts more final transactions than the given number. Prints the count.
await_commit() {
  ip netns exec "$space-$(side_of business-1)" timeout 120 bash -c '
    while true; do
      count=$({ exec 3<> /dev/tcp/127.0.0.1/7602 && printf "GET /q/metrics HTTP/1.0\r\n\r\n" >&3 &&
        sed -n "s/^aurigraph_transactions_committed_total.* //p" <&3; } 2> /dev/null)
      (( ${count:--1} > $0 )) && { echo "$count"; exit; }
      sleep 0.01
    done' "$1"
}

ip netns add "$space-1"
ip netns add "$space-2"
ip -n "$space-1" link add wire type veth peer name wire netns "$space-2"
for side in 1 2; do
  ip -n "$space-$side" address add "10.222.0.$side/24" dev wire
  ip -n "$space-$side" link set lo up
  ip -n "$space-$side" link set wire up
done
(umask 077 && od -An -N32 -tx1 /dev/urandom | tr -d ' \n' > "$folder/cluster.secret")
{
  cat << END
schema: aurigraph.sim/1
name: cuts
warmup: 1s
duration: 1h
deployment:
  containers:
    - { role: validator, count: 4, cores: 2, memory: 1GB }
    - { role: business, cores: 2, memory: 1GB }
consensus: { electionTimeout: ${timeout_ms}ms, heartbeat: $((timeout_ms / 4))ms }
storage: { cache: 32MB, writeBuffer: 16MB }
crypto: { scheme: none }
workload:
  accounts: { count: 1K }
  stages: [ { rate: 100/s, for: rest } ]
live:
  listen: 0.0.0.0
  secret: $folder/cluster.secret
  addresses:
END
  for i in "${!nodes[@]}"; do
    echo "    - { node: ${nodes[i]}, at: \"10.222.0.$(side_of "${nodes[i]}"):$((7600 + 3 * i))\" }"
  done
} > "$folder/cuts.yaml"

for node in "${nodes[@]}"; do
  start "$node" node --config "$folder/cuts.yaml" --id "$node" --data "$folder/$node"
done
await_commit -1 > /dev/null
start driver drive "$folder/cuts.yaml" --target "10.222.0.$(side_of business-1):7601" --out "$folder"
await_commit 300 > /dev/null

for seconds in "$@"; do
  for side in 1 2; do
    ip netns exec "$space-$side" nft -f - <<< 'table inet cut { chain in { type filter hook input priority 0; iifname "wire" drop; }; }'
  done
  sleep "$seconds"
  before=$(await_commit -1)
  ip netns exec "$space-1" nft flush ruleset
  ip netns exec "$space-2" nft flush ruleset
  healed=${EPOCHREALTIME/[.,]/}
  await_commit "$before" > /dev/null
  ms=$(( (${EPOCHREALTIME/[.,]/} - healed) / 1000 ))
  printf '%s, cut of %s s: final after %d ms, %d.%d election timeouts\n' \
    "$layout" "$seconds" "$ms" $((ms / timeout_ms)) $((10 * ms / timeout_ms % 10))
  sleep 1
done
