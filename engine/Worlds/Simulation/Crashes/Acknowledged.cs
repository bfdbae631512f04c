using Aurigraph.Node.Agreement;
using Aurigraph.Storage;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Crashes;

/// <summary>What the stores of a node have acknowledged as durable, or have found at a start. Every later start must find it.</summary>
internal sealed record Acknowledged
{
    /// <summary>What a new disk owes.</summary>
    public static Acknowledged Nothing { get; } = new();

    /// <summary>The log must be one of these; empty if it may be any.</summary>
    public IReadOnlyList<PlainLog> Logs { get; init; } = [];

    /// <summary>The protocol versions must be one of these; empty if they may be any.</summary>
    public IReadOnlyList<StoredVersions> Versions { get; init; } = [];

    /// <summary>The state must reach this entry.</summary>
    public LogIndex Checkpoint { get; init; }

    /// <summary>The archive must reach this entry.</summary>
    public long ArchiveEnd { get; init; }

    /// <summary>Whether the file with the settings must exist.</summary>
    public bool HasSettings { get; init; }

    /// <summary>What a start has found, and has thereby made durable.</summary>
    public static Acknowledged FoundIn(NodeStorage storage, StoredVersions versions, bool hasSettings) => new()
    {
        Logs = [PlainLog.In(storage)],
        Versions = [versions],
        Checkpoint = storage.State.Recover()?.Applied ?? LogIndex.Zero,
        ArchiveEnd = storage.ArchiveEnd,
        HasSettings = hasSettings,
    };

    /// <summary>Says what a start lacks, as a clause; null if nothing.</summary>
    /// <param name="found">The result of <see cref="FoundIn"/>.</param>
    public string? LackOf(Acknowledged found)
    {
        if (found.Checkpoint < Checkpoint)
            return $"its state ends at entry {found.Checkpoint}, but a checkpoint at {Checkpoint} was durable";
        if (found.ArchiveEnd < ArchiveEnd)
            return $"its archive ends at entry {found.ArchiveEnd}, but entry {ArchiveEnd} was durable";
        if (Versions.Count > 0 && !Versions.Contains(found.Versions[0]))
            return "its protocol versions are not those that it has stored";
        if (HasSettings && !found.HasSettings)
            return "it has lost the record of its settings";
        return Logs.Count == 0 ? null : LackOf(found.Logs[0]);
    }

    private string? LackOf(PlainLog found)
    {
        // The generation has a file of its own, which may be ahead of the log.
        if (!Logs.Any(found.HasGenerationOf))
            return "it has another disk generation, or has forgotten the founders";
        PlainLog[] alike = [.. Logs.Where(found.HasRecordsOf)];
        if (alike.Length == 0)
            return $"its log is not as it was acknowledged: it has {found}, and had {Logs[0]}";
        return Array.Exists(alike, found.HasBodiesOf) ? null : "its log has lost a body";
    }
}
