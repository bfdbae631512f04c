#!/bin/bash
# Lets a release write the files that users keep, and copies them to a folder. See README.md.
# Usage: files.sh PROGRAM FOLDER [COSTS]
# COSTS is a cost table that came with the release. Without it, the release calibrates this machine.
set -euo pipefail
program=$(realpath "$1")
mkdir -p "$2/result"
target=$(realpath "$2")
costs=${3:+$(realpath "$3")}

# A history records the folder of each result, so its name must say nothing about this machine.
work=/tmp/aurigraph-release
mkdir "$work"
trap 'rm -rf "$work"' EXIT
cp "$(dirname "$0")"/{small,sweep,failing}.yaml "$work"
cd "$work"

has() { [[ $("$program" --help) =~ $'\n'\ +$1\  ]]; }

"$program" record small.yaml
"$program" run small.yaml
if [ -n "$costs" ]; then cp "$costs" costs.yaml; else "$program" calibrate --out costs.yaml; fi
"$program" run small.yaml --set costs=costs.yaml --out calibrated
cp small.golden.json costs.yaml "$target"
cp results/small/{summary.json,scenario.yaml} "$target/result"
cp calibrated/small/scenario.yaml "$target/with-costs.yaml"

if has sweep; then
    "$program" sweep sweep.yaml
    mkdir -p "$target/sweep"
    cp results/delays/sweep.{json,csv} "$target/sweep"
fi
if has history; then
    "$program" history tag 1 kept
    "$program" history list --json > "$target/history-list.json"
    "$program" history show kept --json > "$target/history-show.json"
    cp results/history.db "$target"
fi
if has shrink; then
    "$program" shrink failing.yaml --out capsule.yaml || [ $? = 4 ]
    cp capsule.yaml "$target"
fi
