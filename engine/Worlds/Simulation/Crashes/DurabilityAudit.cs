using Akka.Actor;
using Aurigraph.Experiment.Faults;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Files;
using Aurigraph.Storage;
using Aurigraph.Storage.Machines;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Crashes;

/// <summary>Follows what the stores of one node acknowledge, and checks at each start that they still hold it.</summary>
/// <param name="node">The node.</param>
/// <param name="actors">The provider of all actors.</param>
internal sealed class DurabilityAudit(NodeId node, IActorRefProvider actors) : IWriteWatcher
{
    /// <summary>The name of the property, for violations.</summary>
    public const string Property = "durability";

    // While the stores are open, the watchers have the log and the small files.
    private Acknowledged _owed = Acknowledged.Nothing;
    private (NodeStorage Storage, WatchedLog Log, WatchedAgreement Files)? _open;

    /// <summary>What a start would have to find now.</summary>
    public Acknowledged Owed => _open is var (_, log, files)
        ? _owed with { Logs = log.Possible, Versions = files.Possible, HasSettings = files.HasSettings }
        : _owed;

    /// <summary>Whether the node has opened its stores, and has not crashed since.</summary>
    public bool IsOpen => _open is not null;

    /// <summary>The log of the open stores. The node must write through it.</summary>
    public ILogStore Log => _open!.Value.Log;

    /// <summary>The small files of the open stores. The node must write through them.</summary>
    public IAgreementStore Files => _open!.Value.Files;

    /// <summary>Takes the stores of a node that starts. Returns the violation, if any.</summary>
    public string? OnOpened(NodeStorage storage, IAgreementStore files, bool hasSettings)
    {
        var found = Acknowledged.FoundIn(storage, files.Versions, hasSettings);
        string? lack = _owed.LackOf(found);
        _owed = found;
        _open = (storage, new WatchedLog(storage.Log, found.Logs[0], actors), new WatchedAgreement(files, hasSettings));
        return lack is null ? null : $"{Property}: {node} starts, and {lack}";
    }

    /// <summary>The node has crashed.</summary>
    public void OnClosed() => (_owed, _open) = (Owed, null);

    /// <summary>A fault has destroyed a part of the folder, so the stores owe nothing of it.</summary>
    public void Forget(FolderPart part) => _owed = part switch
    {
        FolderPart.Log => _owed with { Logs = [] },
        FolderPart.State => _owed with { Checkpoint = LogIndex.Zero },
        FolderPart.Segment => _owed with { ArchiveEnd = 0 },
        FolderPart.Protocol => _owed with { Versions = [] },
        FolderPart.Settings => _owed with { HasSettings = false },
        _ => _owed,
    };

    /// <inheritdoc/>
    public void OnCommitted(StoreThread thread)
    {
        if (thread == StoreThread.StateWriter)
            _owed = _owed with { Checkpoint = _open!.Value.Storage.State.Recover()?.Applied ?? LogIndex.Zero };
        else if (thread == StoreThread.ArchiveWriter)
            _owed = _owed with { ArchiveEnd = _open!.Value.Storage.ArchiveEnd };
    }
}
