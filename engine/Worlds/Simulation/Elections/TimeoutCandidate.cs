using Aurigraph.Units;

namespace Aurigraph.Simulation.Elections;

/// <summary>A range of election timeouts that was tried.</summary>
/// <param name="Min">The shortest timeout.</param>
/// <param name="Max">The longest timeout.</param>
/// <param name="Distribution">The results; null when a trial had no leader after a very large number of elections.</param>
public sealed record TimeoutCandidate(Duration Min, Duration Max, ElectionDistribution? Distribution);
