#!/bin/bash
# Usage: studies.sh PROGRAM [ARGUMENT...]
#
# Times a capacity study without a cache: when each early knee appears, and the real and CPU time of the whole study. The arguments are
# those of `capacity`; the default is the four plans. To compare, run it again with `--thorough` or another release in the same hour.
set -euo pipefail
program=$(realpath "${1:?Name the program.}")
shift
(($#)) || set -- baseline option-a option-b option-c
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT

stamp() {
  local line start=${EPOCHREALTIME/[.,]/}
  while IFS= read -r line; do
    [[ $line == estimate* ]] && echo "after_ms=$(((${EPOCHREALTIME/[.,]/} - start) / 1000)) $line"
  done
  return 0
}

TIMEFORMAT='real_s=%R user_s=%U system_s=%S'
# Exit code 3 is a verdict.
time { "$program" capacity "$@" --no-history --out "$folder/capacity" 2>&1 >"$folder/summary" || (($? == 3)); } | stamp
cat "$folder/summary"
