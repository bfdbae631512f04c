using Akka.Dispatch;
using Aurigraph.Node.Admission;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Simulation.Time;
using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Simulation.Clients;

/// <summary>Stands for the endpoints of one incarnation of a node. It runs a live node's own code for single transactions and their
/// statuses, for batches, and for outcomes. Only HTTP and gRPC are left out.</summary>
internal sealed class ClientDoor : INodeProbe, IClock
{
    /// <summary>So few that statuses are forgotten when their time is up.</summary>
    private const int StatusesMin = 4;

    private readonly Kernel _kernel;
    private readonly SimulatedNode _node;
    private readonly CallRules _calls;
    private readonly INodeProbe _recorder;
    private readonly SubmitterProbe _submitters = new();
    private readonly OutcomeReports _outcomes;
    private readonly Dictionary<string, Action> _whenBatched = new(StringComparer.Ordinal);
    private SingleSubmissions? _singles;
    private ClientBatch? _batch;

    // Whether a rejection concerns transactions that have not reached the node, and so were not counted as submitted.
    private bool _isDeciding;

    /// <summary>Creates the door. It takes transactions once it is open.</summary>
    /// <param name="kernel">Provides time and events.</param>
    /// <param name="node">The node.</param>
    /// <param name="calls">The calls that the node takes.</param>
    /// <param name="recorder">Gets all events of the node.</param>
    public ClientDoor(Kernel kernel, SimulatedNode node, CallRules calls, INodeProbe recorder)
    {
        (_kernel, _node, _calls, _recorder) = (kernel, node, calls, recorder);
        _outcomes = new OutcomeReports(node.Id, waitingMax: node.Id.Role == NodeRole.Slim ? 0 : long.MaxValue);
    }

    /// <summary>The node.</summary>
    public NodeId Node => _node.Id;

    /// <summary>Whether the node has died.</summary>
    public bool IsClosed { get; private set; }

    /// <summary>Whether the node knows that it has the network's ledger. Otherwise it takes no transaction.</summary>
    public bool IsServing => !IsClosed && !_node.IsForeign && _node.Peers!.History!.Obstacle is null;

    /// <inheritdoc/>
    public VirtualTime Now => _kernel.Now;

    /// <inheritdoc/>
    public bool WantsMessages => _recorder.WantsMessages;

    /// <inheritdoc/>
    public bool WantsSentMessages => _recorder.WantsSentMessages;

    /// <summary>Opens the door.</summary>
    /// <param name="gate">Limits the open transactions of the node. Its events must come to this door.</param>
    /// <param name="room">The room in the node's mempool and memory.</param>
    /// <param name="transferBytes">The size of a plain transfer with its signature.</param>
    /// <param name="submit">Gives the node transactions that have their room.</param>
    public void Open(AdmissionGate gate, IAdmissionRoom room, int transferBytes, Action<TransactionGroup> submit)
    {
        var entrance = new NodeEntrance(Node, gate, group => While(isDeciding: false, () => submit(group)), () => IsServing, this)
        {
            Room = room,
        };
        var statuses = new StatusTable(StatusesMin, long.MaxValue, _kernel.TimeProvider);
        _singles = new SingleSubmissions(entrance, statuses, verifier: null, (at, work) => _kernel.PostAt(at, new LoopWork(this, work)));
        _batch = new ClientBatch(entrance, transferBytes);
    }

    /// <summary>Says what the endpoints find wrong with a call; null if nothing, or if the transaction is no call.</summary>
    public string? FaultOf(ReadOnlySpan<byte> transaction) => Call.IsMarked(transaction) ? _calls.FaultOf(transaction)?.Error : null;

    /// <summary>Takes a transaction that is sent alone.</summary>
    /// <param name="transaction">Its bytes.</param>
    /// <param name="batched">Called when it enters a batch, unless the node knew it already; may be null.</param>
    /// <returns>The ID of its status; null if the node has no room.</returns>
    public string? SubmitOne(byte[] transaction, Action? batched = null)
    {
        SubmissionOutcome? outcome = null;
        While(isDeciding: true, () => outcome = _singles!.Submit(transaction, Now));
        if (outcome is { Id: { } id, IsRepeated: false } && batched is not null)
            _whenBatched[id] = batched;
        return outcome!.Id;
    }

    /// <inheritdoc cref="StatusTable.Find(string)"/>
    public TransactionStatus? StatusOf(string id) => _singles!.Statuses.Find(id);

    /// <summary>Takes transactions that are sent together, up to the first that is wrong or finds no room.</summary>
    /// <param name="content">Their bytes.</param>
    /// <param name="readerOf">Returns who learns the outcomes of those from a place on.</param>
    /// <returns>How many the node has taken.</returns>
    public int SubmitBatch(byte[] content, Func<int, IOutcomeReader> readerOf)
    {
        int taken = 0;
        _batch!.Open(content);
        While(isDeciding: true, () =>
        {
            while (taken < _batch.Count && _batch.Alike(taken, FaultOf) is (int valid, null)
                && _batch.TrySubmit(taken, [.. Enumerable.Repeat(Now.Nanoseconds, valid)], _ => readerOf(taken)) is > 0 and int more)
                taken += more;
        });
        _batch.Close();
        return taken;
    }

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (_isDeciding && nodeEvent is Rejected rejected)
            _recorder.On(new Submitted(Node, rejected.Group));
        _recorder.On(nodeEvent);
        IsClosed |= nodeEvent is NodeDied;
        foreach (TransactionGroup group in (nodeEvent as BatchClosed)?.Batch.Groups ?? [])
            OnBatched(group);
        _submitters.On(nodeEvent);
        _outcomes.On(nodeEvent);
    }

    private void OnBatched(TransactionGroup group)
    {
        (group.Submitter as SentGroup)?.OnBatched(group.First, group.Count);
        if (group.Submitter is not GatheredGroup singles)
            return;
        foreach (TrackedTransaction member in singles.Members.AsSpan(group.First, group.Count))
        {
            if (_whenBatched.Remove(member.Id, out Action? batched))
                batched();
        }
    }

    private void While(bool isDeciding, Action work)
    {
        (bool before, _isDeciding) = (_isDeciding, isDeciding);
        work();
        _isDeciding = before;
    }

    private sealed class LoopWork(ClientDoor door, IRunnable work) : IKernelEvent
    {
        public void Fire(long argument)
        {
            if (!door.IsClosed)
                door.While(isDeciding: true, work.Run);
        }
    }
}
