using Aurigraph.Measurement;
using Aurigraph.Simulation.Actors;

namespace Aurigraph.Runs;

/// <summary>A completed run.</summary>
/// <param name="Result">Results, including real time and thresholds.</param>
/// <param name="Blocks">The trace, block by block.</param>
public sealed record CompletedRun(RunResult Result, IReadOnlyList<TraceBlock> Blocks);
