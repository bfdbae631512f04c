using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Experiment.Faults;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.Files;
using Aurigraph.Storage;
using Aurigraph.Storage.Machines;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Checks at each start of a node that its stores hold what they have acknowledged, and what the last start found in them. Of
/// the writes that a crash or an error cut short, the log may hold any number of the first ones.</summary>
internal sealed class DurabilityAudit : IWriteWatcher
{
    /// <summary>The name of the property, for violations.</summary>
    public const string Property = "durability";

    // What the log may hold; empty while it holds exactly what the open store has.
    private readonly List<LogFacts> _possible = [];
    private NodeStorage? _open;
    private LogIndex _checkpoint;
    private long _archived;
    private (int Promised, int State) _versions;

    /// <summary>Takes the stores of a node that starts, and the versions that it has found. Returns the violation, if any.</summary>
    public string? OnOpened(NodeId node, NodeStorage storage, StoredVersions versions)
    {
        LogIndex checkpoint = CheckpointOf(storage);
        string? lost = checkpoint < _checkpoint ? $"its state ends at entry {checkpoint}, but a checkpoint at {_checkpoint} was durable"
            : storage.ArchiveEnd < _archived ? $"its archive ends at entry {storage.ArchiveEnd}, but entry {_archived} was durable"
            : versions.Promised < _versions.Promised || versions.State < _versions.State ? "it has gone back to an older protocol version"
            : LostOfLog(storage);
        (_open, _checkpoint, _archived) = (storage, checkpoint, storage.ArchiveEnd);
        _possible.Clear();
        return lost is null ? null : $"{Property}: {node} starts, and {lost}";
    }

    /// <summary>The node has crashed.</summary>
    /// <param name="agreed">The protocol versions that it has told others and its operator.</param>
    public void OnClosed(ProtocolStatus agreed)
    {
        _versions = (agreed.Oldest, agreed.StateVersion);
        if (_possible.Count == 0)
            OnDoubt(StoreThread.LogWriter);
        _open = null;
    }

    /// <summary>A fault has destroyed a part of the folder, so the stores owe nothing of it.</summary>
    public void Forget(FolderPart part)
    {
        if (part == FolderPart.Log)
            _possible.Clear();
        else if (part == FolderPart.State)
            _checkpoint = LogIndex.Zero;
        else if (part == FolderPart.Segment)
            _archived = 0;
        else if (part == FolderPart.Protocol)
            _versions = default;
    }

    /// <inheritdoc/>
    public void OnDoubt(StoreThread thread)
    {
        if (thread == StoreThread.LogWriter && _open is not null)
            _possible.Add(LogFacts.Of(_open));
    }

    /// <inheritdoc/>
    public void OnCommitted(StoreThread thread)
    {
        if (thread == StoreThread.LogWriter)
            _possible.Clear();
        else if (thread == StoreThread.StateWriter)
            _checkpoint = CheckpointOf(_open!);
        else if (thread == StoreThread.ArchiveWriter)
            _archived = _open!.ArchiveEnd;
    }

    private static LogIndex CheckpointOf(NodeStorage storage) => storage.State.Recover()?.Applied ?? LogIndex.Zero;

    private string? LostOfLog(NodeStorage storage)
    {
        if (_possible.Count == 0)
            return null;
        var found = LogFacts.Of(storage);
        // The generation has a file of its own, which may be ahead of the log.
        if (!_possible.Exists(facts => facts.Generation == found.Generation))
            return "it has another disk generation, or has forgotten the founders";
        LogFacts[] alike = [.. _possible.Where(facts => facts.Records == found.Records)];
        if (alike.Length == 0)
            return $"its log is not as it was acknowledged: it has {found.Records}, and had {_possible[0].Records}";
        return Array.Exists(alike, facts => Array.TrueForAll(facts.Bodies, storage.HasBody)) ? null : "its log has lost a body";
    }

    private sealed record LogRecords(long Incarnation, ProtocolState? State, LogIndex Begin, int Count, ulong Hash)
    {
        public override string ToString() => $"{Count} entries after {Begin} and incarnation {Incarnation}";
    }

    private sealed record LogFacts((long Number, bool IsFounded) Generation, LogRecords Records, BatchReference[] Bodies)
    {
        public static LogFacts Of(NodeStorage storage)
        {
            RecoveredLog log = storage.Log.Recover();
            IReadOnlyList<LogEntry> entries = log.State?.Entries ?? [];
            ulong hash = entries.Aggregate(StableHash.Empty, (soFar, entry) => StableHash.Mix(soFar, entry.Checksum));
            IEnumerable<BatchReference> named = entries.Select(entry => entry.Payload).OfType<BatchPayload>().Select(b => b.Reference);
            return new LogFacts(
                (storage.Log.DiskGeneration.Number, storage.Log.DiskGeneration.IsFounded),
                new LogRecords(log.Incarnation, log.State?.ProtocolState, log.State?.LogBegin?.Index ?? LogIndex.Zero, entries.Count, hash),
                [.. log.Bodies, .. named.Where(storage.HasBody)]);
        }
    }
}
