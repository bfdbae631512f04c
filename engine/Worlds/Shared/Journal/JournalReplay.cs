using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Worlds.Journal;

/// <summary>Replays journals of a live run to a recorder, so that the same code measures and checks live and simulated runs. The caller
/// passes the records of all journals in order of time.</summary>
/// <param name="recorder">Receives the events; must use <paramref name="clock"/>.</param>
/// <param name="clock">Set to the time of each record, relative to <paramref name="start"/>.</param>
/// <param name="start">The start of the run by its own clock. Earlier records count as of the start.</param>
public sealed class JournalReplay(Recorder recorder, ReplayClock clock, VirtualTime start)
{
    private readonly Dictionary<(NodeId Node, long Incarnation, long Number), OriginBatch> _batches = [];
    private readonly Dictionary<NodeId, long> _incarnations = [];

    // Transactions that were submitted to a node, which it neither admitted nor rejected yet.
    private readonly SortedDictionary<NodeId, long> _unanswered = [];

    /// <summary>Raised for each sample of resource usage, with its time since the start of the run.</summary>
    public event Action<NodeId, VirtualTime, UsageSample>? Used;

    /// <summary>Converts a time of the clock of the run to the time since the start of the run.</summary>
    public VirtualTime FromStart(VirtualTime at) => new(Math.Max(0, at.Nanoseconds - start.Nanoseconds));

    /// <summary>Records an event that is in no journal, at a time since the start of the run.</summary>
    public void Raise(NodeEvent nodeEvent, VirtualTime sinceStart)
    {
        clock.Now = sinceStart;
        recorder.On(nodeEvent);
    }

    /// <summary>A node died. Transactions that it had neither admitted nor rejected count as rejected, admitted ones without a result as
    /// abandoned.</summary>
    public void Died(NodeId node, VirtualTime at)
    {
        Raise(new NodeDied(node), FromStart(at));
        RejectUnanswered(node);
        _incarnations[node] = _incarnations.GetValueOrDefault(node) + 1;
    }

    /// <summary>Ends the replay. Some transactions may be neither admitted nor rejected. If their node is still working on earlier ones,
    /// they wait for their signature checks, and are in flight as in a simulation. Otherwise they never reached it, and count as
    /// rejected.</summary>
    public void End(VirtualTime at)
    {
        clock.Now = FromStart(at);
        foreach ((NodeId node, long waiting) in _unanswered.ToArray())
        {
            if (waiting > 0 && recorder.Transactions.InFlightOf(node) > 0)
                Replay(new Admitted(node, checked((int)waiting)), at);
            else
                RejectUnanswered(node);
        }
    }

    /// <summary>Replays the event of one record.</summary>
    /// <param name="nodeEvent">The event, whose times count from the start of the run.</param>
    /// <param name="at">When it happened, by the clock of the run.</param>
    /// <exception cref="FormatException">An earlier record is missing.</exception>
    public void Replay(NodeEvent nodeEvent, VirtualTime at)
    {
        clock.Now = FromStart(at);
        switch (nodeEvent)
        {
            case ResourcesUsed used:
                Used?.Invoke(used.Node, clock.Now, used.Sample);
                break;
            case Submitted submitted:
                _unanswered[submitted.Node] = _unanswered.GetValueOrDefault(submitted.Node) + submitted.Group.Count;
                recorder.On(submitted);
                break;
            case Admitted admitted:
                Answer(admitted.Node, admitted.Transactions);
                recorder.On(admitted);
                break;
            // The driver recorded a submission, the node died, and the driver noticed only then: all of it was rejected with the node's
            // death.
            case Rejected { Reason: RejectionReason.Unreachable } late when _unanswered.GetValueOrDefault(late.Node) < late.Transactions:
                break;
            case Rejected rejected:
                Answer(rejected.Node, rejected.Transactions);
                recorder.On(rejected);
                break;
            case BatchClosed closed:
                _batches.Add((closed.Node, _incarnations.GetValueOrDefault(closed.Node), closed.Batch.Number), closed.Batch);
                recorder.On(closed);
                break;
            case BatchFinal final:
                recorder.On(final with { Batch = Complete(final) });
                break;
            case var other:
                recorder.On(other);
                break;
        }
    }

    private void Answer(NodeId node, long transactions) => _unanswered[node] = _unanswered.GetValueOrDefault(node) - transactions;

    private void RejectUnanswered(NodeId node)
    {
        if (_unanswered.Remove(node, out long lost) && lost > 0)
            recorder.On(Rejected.Due(node, RejectionReason.Unreachable, checked((int)lost), clock.Now));
    }

    /// <summary>The batch with its transactions, which the event that closed it contains.</summary>
    private OriginBatch Complete(BatchFinal final)
    {
        long number = final.Batch.Number;
        if (!_batches.Remove((final.Node, _incarnations.GetValueOrDefault(final.Node), number), out OriginBatch? batch))
            throw new FormatException($"The journal of {final.Node} reports batch {number} as final, but not as closed.");
        batch.Reference = final.Batch.Reference;
        return batch;
    }
}
