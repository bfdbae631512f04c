#!/bin/bash
# Usage: scaling.sh PROGRAM [SECONDS]
#
# Measures the throughput of a sweep on one worker, then on two, for SECONDS each (default 35). Each worker has one core; the coordinator
# shares them. Workers warm up for 25 s, because they optimize their code at first. It needs two quiet cores and taskset.
set -euo pipefail
program=$(realpath "${1:?Name the program.}")
seconds=${2:-35}
address=127.0.0.1:${PORT:-7512}
folder=$(mktemp -d)
cp "$(dirname "$0")/tiny.yaml" "$folder"
cd "$folder"
trap 'set +e; exec 2>/dev/null; kill -KILL $(jobs -p); wait; rm -r "$folder"' EXIT

cat >sweep.yaml <<END
{ schema: aurigraph.sim/sweep/1, name: scaling, scenario: tiny.yaml, vary: { duration: [30s] }, seeds: 1..1500 }
END
"$program" sweep sweep.yaml --force --quiet --cluster --listen $address &
coordinator=$!
results() { find results/.jobs -name '*.result' | wc -l; }
counts=()
for core in 0 1; do
  taskset -c $core "$program" worker --join $address --jobs 1 2>worker-$core.log &
  until grep -qs joined worker-$core.log; do kill -0 $!; sleep 0.2; done
  sleep 25
  before=$(results)
  sleep "$seconds"
  counts+=($(($(results) - before)))
  echo "workers=$((core + 1)) runs=${counts[core]} seconds=$seconds"
done
kill -0 $coordinator # The sweep must not have run out of jobs.
awk "BEGIN { ratio = ${counts[1]} / ${counts[0]}; printf \"ratio=%.2f\n\", ratio; exit ratio < 1.8 }"
