using Aurigraph.Node.Events;
using Aurigraph.Simulation.Files;
using Aurigraph.Units;
using Aurigraph.Worlds.Events;

namespace Aurigraph.Fuzzing;

/// <summary>Counts the rare events of runs: injected faults, elections, changes of members, and the ways in which nodes recover. A fuzzer
/// that never reaches one of them cannot find its bugs.</summary>
public sealed class Coverage : IEventLog
{
    private readonly SortedDictionary<string, long> _counts = new(StringComparer.Ordinal);

    /// <summary>The number of times that each kind of event happened, in alphabetical order.</summary>
    public IReadOnlyDictionary<string, long> Counts => _counts;

    /// <summary>The rare paths of the stores that no run has taken. Empty if none was taken at all, as without full detail.</summary>
    public IReadOnlyList<string> Missed =>
        SimulatedRarePaths.All.Any(_counts.ContainsKey) ? [.. SimulatedRarePaths.All.Where(path => !_counts.ContainsKey(path))] : [];

    /// <inheritdoc/>
    public void Add(VirtualTime at, NodeEvent nodeEvent)
    {
        if (NameOf(nodeEvent) is { } name)
            Count(name, 1);
    }

    /// <summary>Adds the counts of another run.</summary>
    public void Add(Coverage other)
    {
        foreach ((string name, long count) in other._counts)
            Count(name, count);
    }

    /// <summary>Counts events of one kind.</summary>
    internal void Count(string name, long count) => _counts[name] = _counts.GetValueOrDefault(name) + count;

    private static string? NameOf(NodeEvent nodeEvent) => nodeEvent switch
    {
        RarePathTaken rare => rare.Path,
        FaultBegan fault => $"fault {fault.Kind}",
        LeaderChanged change when change.Leader == change.Node => "leader elected",
        ConfigurationAdopted => "members adopted",
        DiskGenerationBegan => "new disk generation",
        LogTruncated => "log truncated",
        LogCompacted => "log compacted",
        LogReplaced => "log replaced by snapshot",
        SnapshotSent => "snapshot sent",
        SnapshotRestored => "snapshot restored",
        Restarted => "node restarted",
        Rejected => "transactions rejected",
        WindowBlocked { IsBlocked: true } => "window full",
        ApplyStalled { IsStalled: true } => "state store stalled",
        _ => null,
    };
}
