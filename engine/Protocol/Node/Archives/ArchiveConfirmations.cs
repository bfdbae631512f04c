using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Archives;

/// <summary>Tells all validators up to where this node's archive needs no more entries from them.</summary>
/// <param name="settings">The settings of the node.</param>
/// <param name="ports">The outside.</param>
/// <param name="link">Sends, and knows the gaps.</param>
/// <param name="stored">The index of the checkpoint that the node starts from.</param>
internal sealed class ArchiveConfirmations(NodeSettings settings, NodePorts ports, NodeLink link, LogIndex stored)
{
    /// <summary>A confirmation may be lost, and a validator forgets it when it restarts.</summary>
    private static readonly Duration RepeatAfter = Duration.FromSeconds(5);

    private LogIndex _checkpoint = stored;
    private LogIndex _archived = stored;
    private LogIndex _sent;
    private VirtualTime _sentAt = ports.Clock.Now;

    /// <summary>Whether validators may be keeping entries only because the last checkpoint lacks them.</summary>
    public bool AwaitsCheckpoint => _archived - _checkpoint >= Step;

    /// <summary>A log always keeps <c>consensus.retainedEntries</c>, so a confirmation for every half of those comes in time.</summary>
    private int Step => Math.Max(1, settings.Replica.RetainedEntries / 2);

    /// <summary>The archive has made the entries up to an index durable.</summary>
    public void OnArchived(LogIndex last) => _archived = LogIndex.Max(_archived, last);

    /// <summary>A checkpoint is durable. After a crash the node asks for what follows it, so it confirms nothing later.</summary>
    public void OnCheckpoint(LogIndex applied) => _checkpoint = LogIndex.Max(_checkpoint, applied);

    /// <summary>A snapshot has skipped entries.</summary>
    public void OnSnapshot(LogIndex applied) => _checkpoint = _archived = applied;

    /// <summary>Sends confirmations if they are due.</summary>
    public void SendIfDue()
    {
        var reached = LogIndex.Min(_checkpoint, _archived);
        if (reached - _sent < Step && (reached.Value < Step || ports.Clock.Now - _sentAt < RepeatAfter * settings.Slowdown))
            return;
        (_sent, _sentAt) = (reached, ports.Clock.Now);
        foreach (NodeId validator in settings.Validators)
        {
            LogIndex? beforeGap = link.Gaps is { } gaps ? gaps.FirstWantedFrom(validator)?.Previous : ports.Archive.WholeUpTo;
            link.Send(validator, ArchiveRequest.Confirming(LogIndex.Min(reached, beforeGap ?? reached)), TrafficClass.Control);
        }
    }
}
