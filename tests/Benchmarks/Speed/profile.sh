#!/usr/bin/env bash
# Prints where a simulation spends its time, by subsystem. Needs Linux and perf.
# Usage: profile.sh PROGRAM run SCENARIO [OPTIONS]
# A sample counts for the innermost frame that belongs to a subsystem. Samples outside the simulation are left out.
set -euo pipefail
data=$(mktemp)
trap 'rm -f "$data" "$data.old"' EXIT

# perf cannot name precompiled or unoptimised frames reliably, so everything is compiled once, at its first call.
DOTNET_PerfMapEnabled=1 DOTNET_EnableWriteXorExecute=0 DOTNET_ReadyToRun=0 DOTNET_TieredCompilation=0 \
  perf record -q -F 1000 -g -o "$data" "$@" > /dev/null
perf script -i "$data" -F ip,sym,dso | awk -v RS= -F '\n' '
  function subsystem(frame) {
    if (frame ~ /\] (Akka|Aurigraph\.Simulation\.Actors)\./) return "mailbox"
    if (frame ~ /\] Aurigraph\.Simulation\.Time\./) return "kernel"
    if (frame ~ /\] Aurigraph\.Simulation\.Cores\./) return "core pool"
    if (frame ~ /\] Aurigraph\.(Simulation\.Network\.|Node\.NodeLink)/) return "network"
    if (frame ~ /\] Aurigraph\.Simulation\.(Disk|Storage|Memory)\./) return "disk and memory"
    if (frame ~ /\] Aurigraph\.(Simulation\.Load|Worlds\.Load|Node\.Admission|Node\.Batching)\./) return "load and batching"
    if (frame ~ /\] Aurigraph\.(Consensus|Ordering|Node\.Consensus|Node\.Dissemination)\./) return "consensus"
    if (frame ~ /\] Aurigraph\.Node\.(Ledger|Streaming)\./) return "ledger and stream"
    if (frame ~ /\] Aurigraph\.(Checkers\.|Worlds\.Recording\.SafetyProbe)/) return "checks"
    if (frame ~ /\] Aurigraph\.(Worlds|Simulation)\.Recording\./) return "recording"
    return ""
  }
  !/SimulationRun::/ || /libclrjit/ { next }
  {
    name = ($3 ~ /libcoreclr/ && $5 ~ /libcoreclr/) ? "collector and runtime" : ""
    for (i = 1; i <= NF && name == ""; i++) name = subsystem($i)
    samples[name == "" ? "other" : name]++
    all++
  }
  END {
    for (name in samples) printf "%6.2f s %3.0f %%  %s\n", samples[name] / 1000, 100 * samples[name] / all, name
    printf "%6.2f s 100 %%  all\n", all / 1000
  }' | sort -rn
