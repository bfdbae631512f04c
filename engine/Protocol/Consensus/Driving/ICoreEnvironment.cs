using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Driving;

/// <summary>What a <see cref="CoreDriver"/> needs of the member around the core: network, disk, state machine and timer.</summary>
/// <remarks>The methods may pass inputs to the core, but must not call the driver. The lists are valid only during the call.</remarks>
public interface ICoreEnvironment
{
    /// <summary>Replaces the state machine's state with a snapshot that has arrived.</summary>
    void Restore(SnapshotMark snapshot);

    /// <summary>Sees the output before the rest of it is carried out. Answers its reads, and reports what it shows.</summary>
    void Observe(CoreOutput output);

    /// <summary>Sends a message, or reports it to the core as refused. It may be lost.</summary>
    void Send(ProtocolMessage message);

    /// <summary>Starts a write to the disk. Writes complete in order; each is reported with <see cref="CoreDriver.Complete"/>.</summary>
    void Write(DurableWrite write);

    /// <summary>Applies committed entries in order, now or later, and reports them to the core as applied.</summary>
    void Apply(IReadOnlyList<LogEntry> committed);

    /// <summary>Makes sure that time is passed to the core within this time.</summary>
    void ArmTimer(Duration untilDeadline);
}
