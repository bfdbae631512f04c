#!/bin/bash
# Usage: runs.sh PROGRAM...
#
# Prints the CPU time of three single runs: many small batches, many transactions, and many nodes. Programs take turns, so that a change
# in the speed of the machine hits all. Precompile all of them or none.
set -euo pipefail
: "${1:?Name the programs.}"
programs=("$@")
samples=$(dirname "${BASH_SOURCE[0]}")/../../../samples
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT

measure() {
  local program
  for program in "${programs[@]}"; do
    echo "$program run $*"
    time "$program" run "$@" --details --quiet --no-history --out "$(mktemp -d -p "$folder")" | grep 'events per committed batch'
  done
}

TIMEFORMAT='  real_s=%R user_s=%U system_s=%S'
measure option-b --set 'workload.stages=[{rate: 4K/s, for: rest}]'
measure million
measure "$samples/scale/nodes-1000.yaml"
