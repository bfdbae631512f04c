namespace Aurigraph.Benchmarks.Etcd;

/// <summary>The figures of one stage of load.</summary>
/// <param name="EntriesPerSecond">Entries that were committed.</param>
/// <param name="Follower">Per entry, the mean of the two followers.</param>
/// <param name="Leader">Per entry. It includes serving the clients, whose protocols differ.</param>
/// <param name="FinalityMs">The median, after the warm-up of the stage.</param>
internal sealed record StageFigures(double EntriesPerSecond, Usage Follower, Usage Leader, double FinalityMs);
