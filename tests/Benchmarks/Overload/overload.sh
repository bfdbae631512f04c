#!/bin/bash
# Usage: overload.sh PROGRAM [SECONDS] [VARIANT=RATE...]
#
# Overloads real nodes, one live run for each variant: signed or unsigned, with the state in memory or on disk. RATE is about the highest
# load that the variant carries on this machine, in TPS. A run ramps up to it, measures the highest throughput a little above it, and then
# offers twice and ten times the rate for SECONDS each (default 60). It fails after an election, a kill or a loss, if the driver left
# something out, or below 80 % of the highest throughput. It needs two quiet cores and the right to make control groups.
set -euo pipefail
program=$(realpath "${1:?Name the program.}")
seconds=${2:-60}
variants=("${@:3}")
[ ${#variants[@]} -gt 0 ] || variants=(unsigned-memory=170000 unsigned-disk=4000 signed-memory=4500 signed-disk=2200)
ramp=$((seconds < 15 ? 15 : seconds))
near=$((seconds < 30 ? seconds : 30))
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT

failed=0
for variant in "${variants[@]}"; do
  name=${variant%=*} rate=${variant#*=} settings=()
  [[ $name == signed-* ]] && settings+=(--set crypto.scheme=ed25519)
  [[ $name == *-memory ]] && settings+=(--set storage.state=memory --set storage.checkpointInterval=5s --set storage.nonces=ordered)
  stages="[{rate: $((rate / 10))/s, for: 1s}, {rampTo: $rate/s, over: $((ramp - 1))s}, {rate: $((rate * 11 / 10))/s, for: ${near}s},
    {rate: $((rate * 2))/s, for: ${seconds}s}, {rate: $((rate * 10))/s, for: rest}]"
  if ! "$program" run "$(dirname "$0")/overload.yaml" --live --out "$folder/$name" --set warmup=${ramp}s \
    --set duration=$((near + 2 * seconds))s --set "workload.stages=$stages" "${settings[@]}" >"$folder/output" 2>&1 ||
    grep -q live.load-not-sent "$folder/$name/overload/summary.json"; then
    cat "$folder/output"
    failed=1
    continue
  fi
  awk -F, -v name="$name" -v ramp=$ramp -v near=$near -v seconds="$seconds" '
    NR == 1 { for (i = 1; i <= NF; i++) if ($i == "committedTps") column = i; next }
    $1 >= ramp && $1 < ramp + near + 2 * seconds {
      stage = $1 < ramp + near ? 0 : $1 < ramp + near + seconds ? 1 : 2
      tps[stage] += $column / (stage == 0 ? near : seconds)
    }
    END {
      for (stage in tps) if (tps[stage] > highest) highest = tps[stage]
      printf "variant=%s near=%.0f twice=%.0f tenfold=%.0f\n", name, tps[0], tps[1], tps[2]
      exit (tps[1] < 0.8 * highest || tps[2] < 0.8 * highest)
    }' "$folder/$name/overload/timeline.csv" || failed=1
done
exit $failed
