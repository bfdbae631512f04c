using Aurigraph.Units;

namespace Aurigraph.Simulation.Elections;

/// <summary>The outcome of one trial.</summary>
/// <param name="Elapsed">The time to the new leader. <see cref="ElectionSettings.FreshTimers"/> defines its start and end.</param>
/// <param name="Leader">The new leader.</param>
/// <param name="Terms">The number of terms that the election took; 1 when the first term after the old leader's had a leader that all
/// servers followed.</param>
public readonly record struct ElectionOutcome(Duration Elapsed, NodeId Leader, long Terms);
