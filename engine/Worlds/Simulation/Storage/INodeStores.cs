using Aurigraph.Experiment.Faults;
using Aurigraph.Node;
using Aurigraph.Node.Ports;

namespace Aurigraph.Simulation.Storage;

/// <summary>Log, state and archive of one simulated node over all its incarnations. Each level of detail has its own kind.</summary>
internal interface INodeStores
{
    /// <summary>The log, while the stores are open.</summary>
    ILogStore Log { get; }

    /// <summary>The state, while the stores are open.</summary>
    IStateStore State { get; }

    /// <summary>The archive, while the stores are open.</summary>
    IArchive Archive { get; }

    /// <summary>What the log holds durably, also while the node is down.</summary>
    StoredLog Durable { get; }

    /// <summary>Bytes of the compacted entries that the log keeps for archives, also while the node is down.</summary>
    long UnarchivedBytes { get; }

    /// <summary>Bytes of the committed stream that were given to the archive so far.</summary>
    long ArchivedBytes { get; }

    /// <summary>The requests that fail now, once for each fault.</summary>
    List<DiskRequests> Errors { get; }

    /// <summary>Whether a fault has damaged the disk, so that the node may refuse it.</summary>
    bool IsDamaged { get; }

    /// <summary>Whether the folder has another history than the network.</summary>
    bool IsForeign => false;

    /// <summary>Tells the stores the size of their disk and the free room on it.</summary>
    void SetRoom(long diskBytes, long freeBytes);

    /// <summary>Opens the stores for a new incarnation.</summary>
    /// <returns>Why the node cannot start; null if it can.</returns>
    string? Open();

    /// <summary>Completes what the incarnation that has just opened the stores runs with.</summary>
    (NodeSettings Settings, NodePorts Ports) Complete(NodeSettings settings, NodePorts ports);

    /// <summary>Runs the work of that incarnation that waits for the disk.</summary>
    void Serve(NodeEntry node);

    /// <summary>The process is killed before it has finished opening the stores.</summary>
    void InterruptOpening();

    /// <summary>The node crashes.</summary>
    /// <param name="disk">What it is to find on its disk. That decides what becomes of the writes in progress.</param>
    void Close(DiskAfterCrash disk);

    /// <summary>Empties the disk while the node is down.</summary>
    void Wipe();

    /// <summary>Replaces the disk with a copy that is not synced, while the node is down.</summary>
    void RestoreBackup();

    /// <summary>The power fails while the node is down.</summary>
    void LoseUnsynced();

    /// <summary>Flips a bit in the log while the node is down.</summary>
    void DamageLog();

    /// <summary>Damages a part of the data folder while the node is down. An operator repairs it at the next start.</summary>
    void Damage(FolderPart part) => throw new NotSupportedException("Only stores in full detail have files.");
}
