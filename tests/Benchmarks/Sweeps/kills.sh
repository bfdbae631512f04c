#!/bin/bash
# Usage: kills.sh PROGRAM [--namespaces]
#
# Sweeps 200 runs over three workers, kills the coordinator and then a worker with SIGKILL, and compares all files with those of one
# process. A worker of another version must be refused. PROGRAM is aurigraph-sim in the output folder of a build.
#
# --namespaces puts the coordinator and one worker into a network namespace and two workers into another, with certificates. It also cuts
# the link between them. It needs root, iproute2 and openssl.
set -euo pipefail
program=$(realpath "${1:?Name the program.}")
mode=${2:-}
sweep=$(realpath "$(dirname "$0")/200-runs.yaml")
folder=$(mktemp -d)
cd "$folder"
near=() far=() near_tls=() far_tls=() address=127.0.0.1:${PORT:-7511}

finish() {
  local code=$?
  set +e
  exec 2>/dev/null # The shell would report each process that it kills.
  kill -KILL $(jobs -p)
  wait
  [ "$mode" ] && for side in near far; do ip netns delete "sweep-$$-$side"; done
  if [ $code = 0 ]; then rm -r "$folder"; else tail -n 12 ./*.log; echo "FAILED; the files are in $folder"; fi
  exit $code
}
trap finish EXIT

await() {
  local deadline=$((SECONDS + 300))
  until "$@"; do
    ((SECONDS < deadline)) || { echo "Timed out: $*"; exit 1; }
    sleep 0.05
  done
}
results() { local files=(cluster/.jobs/*.result); echo ${#files[@]}; }
has_results() { (($(results) >= $1)); }
has_lines() { (($(grep -c "$2" "$3") >= $1)); }
coordinate() {
  : >"$1"
  "${near[@]}" "$program" sweep "$sweep" --out cluster --cluster --listen $address --wait 2m "${near_tls[@]}" >>"$1" 2>&1 &
  coordinator=$!
}

if [ "$mode" = --namespaces ]; then
  address=10.77.0.1:7500 near=(ip netns exec "sweep-$$-near") far=(ip netns exec "sweep-$$-far")
  key=(req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 1)
  openssl "${key[@]}" -subj /CN=authority -keyout authority.key -out authority.pem 2>openssl.log
  for side in near far; do
    ip netns add "sweep-$$-$side"
    ip -n "sweep-$$-$side" link set lo up
    openssl "${key[@]}" -subj /CN=$side -CA authority.pem -CAkey authority.key -addext basicConstraints=CA:FALSE \
      -keyout $side.key -out $side.pem 2>>openssl.log
  done
  near_tls=(--certificate near.pem --private-key near.key --authority authority.pem)
  far_tls=(--certificate far.pem --private-key far.key --authority authority.pem)
  "${near[@]}" ip link add wire type veth peer name wire netns "sweep-$$-far"
  "${near[@]}" ip address add 10.77.0.1/24 dev wire
  "${far[@]}" ip address add 10.77.0.2/24 dev wire
  "${near[@]}" ip link set wire up
  "${far[@]}" ip link set wire up
elif [ "$mode" ]; then
  echo "Unknown option $mode; only --namespaces is allowed."
  exit 2
fi

"$program" sweep "$sweep" --out alone --jobs 1 >alone.log 2>&1
coordinate first.log

# A copy of the program with other digits in the version of one library.
cp -r "$(dirname "$program")" other
version=$("$program" --version | grep -oE '[0-9]+\.[0-9]+\.[0-9]+' | head -n 1)
LC_ALL=C sed -i "s/${version//./\\.}\x00\x00/${version//[0-9]/9}\x00\x00/g" other/Aurigraph.Units.dll
code=0
"${far[@]}" other/aurigraph-sim worker --join $address "${far_tls[@]}" >other.log 2>&1 || code=$?
[ $code = 2 ]
grep "Refused worker" first.log

work=("$program" worker --join $address --jobs 1 --wait 5m)
"${near[@]}" "${work[@]}" "${near_tls[@]}" >worker-1.log 2>&1 &
"${far[@]}" "${work[@]}" "${far_tls[@]}" >worker-2.log 2>&1 &
"${far[@]}" "${work[@]}" "${far_tls[@]}" >worker-3.log 2>&1 &
victim=$!
await has_lines 3 joined first.log
await has_results 70
kill -KILL $coordinator
wait $coordinator 2>/dev/null || true
kept=$(results)
echo "Killed the coordinator at $kept results."

coordinate second.log
await has_lines 3 joined second.log
await has_results 100
kill -KILL $victim
wait $victim 2>/dev/null || true
echo "Killed a worker at $(results) results."
if [ "$mode" ]; then
  "${near[@]}" ip link set wire down
  echo "Cut the link, which leaves the coordinator with one of three workers."
fi
wait $coordinator
grep "was lost" second.log
grep "Reused $kept results" second.log

diff -r alone/runs cluster/runs
diff -r -x '.*' alone/.jobs/ cluster/.jobs/
[ "$(results)" = 200 ]
[ "$(wc -l <cluster/runs/sweep.csv)" = 201 ]
[ "$(grep '"job"' cluster/runs/sweep.json | sort -u | wc -l)" = 200 ]
echo "ok: 200 results, each once, and all files equal to those of one process ($SECONDS s)"
