using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Clients;

/// <summary>Stands for the endpoints of one incarnation of a node, towards the <see cref="RecipeClient"/>. It runs the node's own rules for
/// the order of arrival and for outcomes.</summary>
internal sealed class ClientDoor : INodeProbe, IKernelEvent
{
    private readonly Kernel _kernel;
    private readonly ArrivalOrder<SentTransfer> _arrivals;
    private readonly SubmitterProbe _submitters = new();
    private readonly OutcomeReports _outcomes;

    /// <summary>Opens the door.</summary>
    /// <param name="kernel">Provides time and events.</param>
    /// <param name="node">The node.</param>
    /// <param name="admit">Gives transactions to the node.</param>
    public ClientDoor(Kernel kernel, NodeId node, Action<TransactionGroup> admit)
    {
        (_kernel, Node, _outcomes) = (kernel, node, new OutcomeReports(node, waitingMax: RecipeClient.OpenMax));
        _arrivals = new ArrivalOrder<SentTransfer>(Gather, admit, Granularity.SubmissionMax);
    }

    /// <summary>The node.</summary>
    public NodeId Node { get; }

    /// <summary>Whether the node has died.</summary>
    public bool IsClosed { get; private set; }

    /// <summary>The node has executed every batch from this entry on itself; null before its first.</summary>
    public LogIndex? ExecutesFrom { get; private set; }

    /// <summary>Takes a transfer that is sent alone.</summary>
    public void SubmitOne(SentTransfer transfer)
    {
        _arrivals.Add(transfer);
        _kernel.PostAfter(Granularity.SubmissionPause, this);
    }

    /// <summary>Takes transfers that are sent together.</summary>
    public void SubmitBatch(SentTransfer[] transfers) => _arrivals.Submit(Gather(transfers));

    /// <summary>Passes on the transfers that wait.</summary>
    public void Fire(long argument)
    {
        if (!IsClosed)
            _arrivals.PassOn();
    }

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        switch (nodeEvent)
        {
            case NodeDied:
                IsClosed = true;
                break;
            case Executed executed:
                ExecutesFrom ??= executed.Index;
                break;
            case SnapshotRestored:
                ExecutesFrom = null;
                break;
            case BatchClosed closed:
                foreach (TransactionGroup group in closed.Batch.Groups)
                    (group.Submitter as SentGroup)?.OnBatched(group.First, group.Count);
                break;
            default:
                break;
        }
        _submitters.On(nodeEvent);
        _outcomes.On(nodeEvent);
    }

    private TransactionGroup Gather(SentTransfer[] transfers) => new(
        [.. transfers.Select(_ => _kernel.Now.Nanoseconds)], transfers.SelectMany(t => t.Bytes).ToArray(), new SentGroup(transfers));
}
