using Aurigraph.Checkers;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Passes events to the safety checkers.</summary>
/// <param name="monitor">The checkers.</param>
public sealed class SafetyProbe(SafetyMonitor monitor) : INodeProbe
{
    private const int RememberedBalances = 100_000;

    // The balances after recent entries, with the first node that reported them.
    private readonly SortedDictionary<LogIndex, (NodeId Node, ulong Hash)> _balances = [];

    // The states from which nodes have restarted, until they say which disk generation they have.
    private readonly Dictionary<NodeId, LedgerState> _checkpoints = [];

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        switch (nodeEvent)
        {
            case Durable durable:
                OnDurable(durable);
                break;
            case LogAppended appended:
                OnAppended(appended);
                break;
            case Committed committed:
                monitor.Committed(committed.Node, committed.IsLeader, committed.Entries);
                break;
            case Applied applied:
                BatchId id = applied.Reference?.Id ?? default;
                monitor.Applied(applied.Node, applied.Index, id.Origin, id.Incarnation, id.Sequence, applied.IsSkipped,
                    applied.Reference?.TraceHash ?? 0, applied.StateHash);
                break;
            case BodyDurable { Reference: { Id: var body } reference }:
                monitor.BodyDurable(nodeEvent.Node, body.Origin, body.Incarnation, body.Sequence, reference.TraceHash);
                break;
            case BodyDropped { Batch: var dropped }:
                monitor.BodyDropped(nodeEvent.Node, dropped.Origin, dropped.Incarnation, dropped.Sequence);
                break;
            case BatchFinal { Batch.Reference: { Id: var final } reference }:
                monitor.Acknowledged(final.Origin, final.Incarnation, final.Sequence, reference.TraceHash);
                break;
            case BalancesChanged balances:
                OnBalances(balances);
                break;
            default:
                OnRareEvent(nodeEvent);
                break;
        }
    }

    /// <summary>Whether an event needs an earlier one of another node that a monitor has not seen.</summary>
    public static bool LacksCause(SafetyMonitor monitor, NodeEvent nodeEvent) => nodeEvent switch
    {
        Committed { Entries: [.., var last] } => !monitor.MayCommit(nodeEvent.Node, last),
        Applied applied => !monitor.IsCommitted(applied.Index),
        BatchFinal { Batch.Reference.Id: var id } => !monitor.IsApplied(id.Origin, id.Incarnation, id.Sequence),
        LeaderChanged view => view.Leader == view.Node && !monitor.MayLead(view.Node, view.Term),
        LogAppended appended => appended.Entries.Any(e => e.Payload is ConfigurationChange) && !monitor.MayAppendChange(appended.Node),
        _ => false,
    };

    private void OnRareEvent(NodeEvent nodeEvent)
    {
        switch (nodeEvent)
        {
            case LeaderChanged view:
                monitor.LeaderView(view.Node, view.Term, view.Leader);
                break;
            case Voted vote:
                monitor.Voted(vote.Node, vote.DiskGeneration, vote.Term, vote.Candidate);
                break;
            case LogRecovered log:
                monitor.LogRecovered(log.Node, log.After, log.AfterTerm, log.Entries);
                break;
            case LogTruncated truncated:
                monitor.LogTruncated(truncated.Node, truncated.Term, truncated.From);
                break;
            case LogCompacted compacted:
                monitor.LogCompacted(compacted.Node, compacted.UpTo);
                break;
            case LogReplaced replaced:
                monitor.LogReplaced(replaced.Node, replaced.Index, replaced.Term);
                break;
            case SnapshotRestored { State: var state }:
                monitor.SnapshotRestored(nodeEvent.Node, state.Applied, state.Hash, Marks(state));
                break;
            case Restarted { State: var state }:
                monitor.Restarted(nodeEvent.Node, state.Applied, Marks(state));
                _checkpoints[nodeEvent.Node] = state;
                break;
            case NodeDied:
                _checkpoints.Remove(nodeEvent.Node);
                break;
            case ConfigurationAdopted { Configuration: var members } adopted:
                monitor.ConfigurationAdopted(adopted.Node, adopted.Index,
                    new VotingConfiguration(members.Voters, members.Rule, members.VotersOutgoing, members.DiskGenerationOf));
                break;
            case DiskGenerationBegan began:
                monitor.DiskGenerationBegan(began.Node, began.DiskGeneration);
                // A validator that has lost only its log still goes on from its checkpoint.
                if (_checkpoints.Remove(began.Node, out LedgerState? kept))
                    monitor.Restarted(began.Node, kept.Applied, Marks(kept));
                break;
            default:
                break;
        }
    }

    private void OnDurable(Durable durable)
    {
        monitor.Durable(durable.Node, durable.Entries);
        for (int i = 0; i < durable.Entries.Count; i++)
        {
            LogEntry entry = durable.Entries[i];
            if (entry.Payload is BatchPayload { Body: null, Reference: { Id: var id } reference })
                monitor.BatchNamed(durable.Node, entry.Term, entry.Index, id.Origin, id.Incarnation, id.Sequence, reference.TraceHash);
        }
    }

    private void OnAppended(LogAppended appended)
    {
        monitor.LogAppended(appended.Node, appended.Entries);
        for (int i = 0; i < appended.Entries.Count; i++)
        {
            LogEntry entry = appended.Entries[i];
            if (entry.Payload is ConfigurationChange)
                monitor.ChangeAppended(appended.Node, entry.Index);
        }
    }

    /// <summary>All nodes that keep accounts must have the same balances after an entry.</summary>
    private void OnBalances(BalancesChanged balances)
    {
        if (_balances.TryAdd(balances.Index, (balances.Node, balances.BalancesHash)))
        {
            if (_balances.Count > RememberedBalances)
                _balances.Remove(_balances.First().Key);
            return;
        }
        (NodeId other, ulong hash) = _balances[balances.Index];
        if (hash != balances.BalancesHash)
            monitor.Note($"state machine safety: balances after entry {balances.Index} have hash {balances.BalancesHash:x16} on "
                + $"{balances.Node} and {hash:x16} on {other}");
    }

    private static IEnumerable<(NodeId Origin, long Incarnation, long Sequence)> Marks(LedgerState state) =>
        state.Marks.Select(m => (m.Origin, m.Incarnation, m.Sequence));
}
