using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment.Faults;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Transactions;
using Aurigraph.Simulation.Clients;
using Aurigraph.Simulation.Ledgers;
using Aurigraph.Simulation.Load;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.World;

/// <summary>Ends a run with <c>simulation.closing</c>. A network that has nothing to do looks healthy whatever is wrong with it. So after
/// the last fault, an operator starts, repairs and removes nodes, clients send transactions of every kind that is due, and what
/// the nodes hold is audited. The run settles after each of these steps.</summary>
/// <param name="world">The world.</param>
internal sealed class Closing(SimulatedWorld world) : IKernelEvent
{
    private static readonly Duration Interval = Duration.FromMilliseconds(20);

    private readonly HashSet<NodeId> _started = [];
    private readonly HashSet<NodeId> _removed = [];
    private readonly Queue<LastTransaction>[] _open = [.. world.Nodes.Select(_ => new Queue<LastTransaction>())];
    private bool _hasAudited;

    /// <summary>Whether the last transactions were sent.</summary>
    public bool HasSent { get; private set; }

    /// <summary>How many last transactions the clients have to send. Each of them may get a log entry of its own.</summary>
    public int Sent { get; private set; }

    /// <summary>How many of the last transactions have their outcomes.</summary>
    public int Answered { get; private set; }

    /// <summary>What must happen before the next step, as clauses.</summary>
    public IEnumerable<string> Backlog => LacksLeader ? Unanswered.Prepend("a quorum of validators runs, but elects nobody") : Unanswered;

    /// <summary>Whether the world cannot settle until the operator takes the next step.</summary>
    public bool AwaitsOperator => AwaitsFounders || AwaitsQuorum || AwaitsVersion || AwaitsRemoval;

    /// <summary>Why a run that has ended in peace has shown nothing, as a clause; null if it has.</summary>
    public string? Shortfall => world.Recorder.Commits.Batches == 0 ? "the network has not executed a single transaction"
        : !_hasAudited ? "the network has not come to rest, so the run could not close"
        : Sent == 0 ? "no node has taken a last transaction"
        : world.Full is { Agreement.IsLoadDue: false } ? "a node stays down, so the network cannot agree on a protocol version"
        : null;

    private IEnumerable<string> Unanswered =>
        _open.Where(queue => queue.Count > 0).Select(queue => queue.Peek().Lack ?? "a client is busy");

    private bool HasQuorum => world.Recorder.Members is var members && members.Counted.Count(v => world.Find(v).IsUp) >= members.Quorum;

    private bool LacksLeader => !world.Recorder.Leadership.CanCommit && HasQuorum;

    /// <summary>Whether the network cannot be founded until the operator starts a validator.</summary>
    private bool AwaitsFounders => IsNew && world.Experiment.FirstVoters.Select(world.Find)
        .Any(voter => !voter.IsUp && (!_started.Contains(voter.Id) || voter.Stores.IsDamaged));

    private bool IsNew => world.Experiment.Simulation.Founding && world.Recorder.Commits.Committed == LogIndex.Zero;

    /// <summary>Whether so many validators are down that nothing can be committed until the operator starts them.</summary>
    private bool AwaitsQuorum => !HasQuorum && world.Recorder.Members.Counted.Select(world.Find).Any(CanBeStarted);

    /// <summary>Whether transactions are refused, and a stopped node may be what keeps the network at its old version. Clients
    /// that send them again never let such a network come to rest.</summary>
    private bool AwaitsVersion =>
        world.Full is { Agreement.IsLoadDue: false } && (world.Nodes.Any(CanBeStarted) || NextToWipe is not null);

    /// <summary>Whether the validators wait for one that has left, as the operator reads in their status. Until the scenario no longer
    /// lists that validator, it keeps the network at its old version.</summary>
    private bool AwaitsRemoval => world.Nodes.Any(node => world.Faults.HasLeft(node) && !HasRemoved(node))
        && world.Full?.Agreement.Spoken is { } spoken && MayRestartNodes
        && !world.Nodes.Any(node => node.Peers?.Agreement!.Status.StateVersion >= spoken);

    private bool MayRestartNodes => world.Recorder.Leadership.CanCommit && !world.Faults.AreMembersChanging;

    /// <summary>A node that refuses its folder gets an empty one. As the manual demands, that is done for one node at a time, and only
    /// while the network commits. A network that has never committed has nothing to lose.</summary>
    private SimulatedNode? NextToWipe => !MayRestartNodes && !IsNew ? null
        : world.Nodes.FirstOrDefault(node => !node.IsUp && world.Faults.MayRun(node) && node.Stores.IsDamaged);

    /// <summary>Whether the operator has taken a validator out of the scenario.</summary>
    public bool HasRemoved(SimulatedNode node) => _removed.Contains(node.Id);

    /// <summary>Takes the next step in a world that has settled. Returns false if none is left.</summary>
    public bool TakeStep()
    {
        if (StartStoppedNodes() || RemoveLeavers())
            return true;
        if (!HasSent)
            Send();
        else if (!_hasAudited)
            world.Full?.Idle.Run();
        else
            return false;
        (_hasAudited, HasSent) = (HasSent, true);
        return true;
    }

    /// <summary>Each node gets one transaction at a time, so that even the smallest mempool has room.</summary>
    public void Fire(long argument)
    {
        foreach (Queue<LastTransaction> queue in _open)
        {
            while (queue.TryPeek(out LastTransaction? next))
            {
                next.Advance(SendDescribed);
                if (next.Lack is not null)
                    break;
                queue.Dequeue();
                Answered++;
            }
        }
        if (Unanswered.Any())
            world.Kernel.PostAfter(Interval * world.Experiment.Live.Slowdown, this);
    }

    private bool CanBeStarted(SimulatedNode node) => !node.IsUp && world.Faults.MayRun(node) && !_started.Contains(node.Id);

    private bool StartStoppedNodes()
    {
        SimulatedNode[] untried = [.. world.Nodes.Where(CanBeStarted)];
        _started.UnionWith(untried.Select(node => node.Id));
        if (untried.Length == 0 && NextToWipe is { } refusing)
        {
            refusing.Wipe();
            untried = [refusing];
        }
        world.Faults.Start(untried);
        return untried.Length > 0;
    }

    /// <summary>The operator stops all nodes, and starts them with a scenario that lacks the validators that have left.</summary>
    private bool RemoveLeavers()
    {
        if (!AwaitsRemoval)
            return false;
        _removed.UnionWith(world.Nodes.Where(world.Faults.HasLeft).Select(node => node.Id));
        SimulatedNode[] running = [.. world.Nodes.Where(node => node.IsUp)];
        foreach (SimulatedNode node in running)
            world.Faults.Crash(node, DiskAfterCrash.Kept);
        world.Faults.Start(running);
        return true;
    }

    private void Send()
    {
        // The clients of the load are done, and would take these transactions for their own. What they still hold would get no answer.
        world.Recorder.Clients = null;
        world.Load.GiveUp();
        foreach ((int place, SimulatedNode node) in world.Nodes.Index())
        {
            if (!node.IsUp || node.Id.Role != world.Experiment.Workload.SubmitTo)
                continue;
            foreach (LastTransaction transaction in TransactionsFor(node, place))
                _open[place].Enqueue(transaction);
            Sent += _open[place].Count;
        }
        world.Kernel.Post(this);
    }

    private IEnumerable<LastTransaction> TransactionsFor(SimulatedNode node, int place)
    {
        if (world.Full is not { } full)
        {
            yield return new LastTransaction(node, "transaction");
            yield break;
        }
        if (!full.Agreement.IsLoadDue)
            yield break;
        foreach ((int turn, (string kind, byte[] bytes)) in full.Transactions.OneOfEachKind().Index())
        {
            if (node.Door!.FaultOf(bytes) is { } fault)
                full.Note($"{RecipeClient.Property}: {node.Id} refuses a valid {kind}, because {fault}");
            if (Spoiled(bytes).Any(spoiled => node.Door.FaultOf(spoiled) is null))
                full.Note($"{RecipeClient.Property}: {node.Id} takes a {kind} that is cut short or does not match its digest");
            bool isAlone = (place + turn) % 2 == 0 || kind == DrawnTransactions.Deployment; // No batch may deploy a contract.
            yield return new LastTransaction(node, kind, full.Ledger) { Bytes = bytes, IsAlone = isAlone };
        }
    }

    /// <summary>A call without its last byte, and one with other data. A plain transfer has neither a length nor a digest.</summary>
    private static IEnumerable<byte[]> Spoiled(byte[] transaction)
    {
        if (!Call.IsMarked(transaction) || !Call.TryRead(transaction, long.MaxValue, out Transaction call))
            return [];
        byte[] changed = [.. transaction];
        changed[CallLimits.SizeOf(call) - 1] ^= 1;
        return [transaction[..^1], changed];
    }

    private void SendDescribed(SimulatedNode node, ISubmitter submitter) =>
        node.Submit(new SimulatedOrigins(world).Make(node.Id, new TransactionGroup([world.Kernel.Now.Nanoseconds], default, submitter)));
}
