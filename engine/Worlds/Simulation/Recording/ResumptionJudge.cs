using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Simulation.Recording;

/// <summary>Checks during a run that commits resume soon after a quorum is back, however long it was gone.</summary>
/// <remarks>It measures the time in which nothing is committed or becomes final, although transactions wait at a node that reaches a
/// connected quorum. That time starts again with each fault that slows something down. It stands still while the quorum catches up with
/// its leader, and while some hardware is busy, because no protocol could be faster then. A network that stays busy without progress is
/// left to <see cref="RecoveryJudge"/>.</remarks>
internal sealed class ResumptionJudge
{
    /// <summary>The wait that is a violation, in longest election timeouts.</summary>
    public const int WaitMax = 20;

    private const int LooksPerTimeout = 4;

    private readonly SimulatedWorld _world;
    private readonly Duration _timeout;
    private readonly Duration _step;

    // The time for which transactions wait by design.
    private readonly Duration _timers;
    private long _progress;
    private Duration _waited;

    // The entries that the followers had stored at the last look that found transactions waiting in vain.
    private long _replicated;

    // Null unless the last look found transactions waiting in vain.
    private HardwareActivity? _activity;

    public ResumptionJudge(SimulatedWorld world)
    {
        _world = world;
        _timeout = world.Experiment.Consensus.ElectionTimeoutMax;
        _step = Duration.Max(Duration.FromMilliseconds(1), _timeout / LooksPerTimeout);
        _timers = world.Experiment.Batching.MaxDelay + world.Experiment.Consensus.AppendDelay;
        NextLook = VirtualTime.Zero + _step;
    }

    /// <summary>When <see cref="Look"/> must be called next.</summary>
    public VirtualTime NextLook { get; private set; }

    /// <summary>The longest wait so far, in longest election timeouts. It is up to half a timeout too short.</summary>
    public double LongestWait { get; private set; }

    private Recorder Recorder => _world.Recorder;

    /// <summary>Looks at the world without changing it.</summary>
    /// <returns>The violation; null if there is none.</returns>
    public string? Look()
    {
        NextLook = _world.Kernel.Now + _step;
        long progress = Recorder.Commits.Batches + Recorder.Transactions.Final;
        bool hasProgressed = progress != _progress;
        _progress = progress;
        if (hasProgressed || _world.Kernel.Now <= _world.Faults.SlowedUntil || WaitingOrigin() is not var (origin, validators))
        {
            (_waited, _activity) = (Duration.Zero, null);
            return null;
        }

        (HardwareActivity? before, _activity) = (_activity, new HardwareActivity(_world));
        (long replicatedBefore, _replicated) = (_replicated, Replicated(validators));
        // A new leader commits nothing until a quorum has all its older entries, however slowly the settings let it send them.
        bool isReplicating = Recorder.Leadership.CanCommit && _replicated > replicatedBefore;
        if (before is null || _activity.IsBusySince(before) || IsCatchingUp(validators) || isReplicating)
            return null;
        _waited += _step;
        double wait = (_waited - _timers).Seconds / _timeout.Seconds;
        LongestWait = Math.Max(LongestWait, wait);
        return wait <= WaitMax ? null
            : $"resumption: transactions of {origin.Id} wait and a quorum is connected, but nothing was committed for {_waited}, " +
                $"which is over {WaitMax} election timeouts";
    }

    /// <summary>A node with transactions that could be committed, and the validators that it reaches.</summary>
    private (SimulatedNode Origin, SimulatedNode[] Validators)? WaitingOrigin()
    {
        if (Recorder.Transactions.InFlight == 0)
            return null;
        SimulatedNode[] running = [.. _world.Nodes.Where(n => n.Id.Role == NodeRole.Validator && Runs(n))];
        foreach (SimulatedNode origin in _world.Nodes.Where(n => Recorder.Transactions.InFlightOf(n.Id) > 0 && Runs(n)))
        {
            SimulatedNode[] reached = [.. running.Where(v => Reaches(origin, v) && Reaches(v, origin))];
            bool canElect = HasQuorum(reached) && Recorder.Members.AgreeOnVoters([.. reached.Select(v => v.Id)]);
            if (canElect && !LacksFounder(reached) && !LacksLeaver(reached) && IsCleanlyConnected(reached, running))
                return (origin, reached);
        }
        return null;
    }

    /// <summary>A new network needs all its first voters, and not just a quorum.</summary>
    private bool LacksFounder(SimulatedNode[] group) => _world.Experiment.Simulation.Founding
        && Recorder.Commits.Committed == LogIndex.Zero && _world.Experiment.FirstVoters.Except(group.Select(v => v.Id)).Any();

    /// <summary>Voters that have not learned of a removal still count the removed validator, so they may have no quorum without
    /// it.</summary>
    private bool LacksLeaver(SimulatedNode[] group) =>
        Recorder.Members.Needed.Except(Recorder.Members.Members).Except(group.Select(v => v.Id)).Any();

    /// <summary>Whether the members of a group reach each other, and no other validator has a path from or to them. Raft promises no
    /// progress while a validator is only partly cut off.</summary>
    private bool IsCleanlyConnected(SimulatedNode[] group, SimulatedNode[] running) => group.All(member => running.All(other =>
        Reaches(member, other) == group.Contains(other) && Reaches(other, member) == group.Contains(other)));

    /// <summary>Without a leader, nobody can catch up, so the time of an election always counts.</summary>
    private bool IsCatchingUp(SimulatedNode[] validators)
    {
        SimulatedNode[] current = [.. validators.Where(v => Recorder.Commits.AppliedBy(v.Id).Index >= Recorder.Commits.Committed)];
        // A sequencer commits alone, but admitting nodes still keep to the pace of most validators.
        bool awaitsFollowers = Recorder.Members.Quorum == 1 && current.Length <= validators.Length / 2;
        return Recorder.Leadership.CanCommit && (!HasQuorum(current) || awaitsFollowers);
    }

    private long Replicated(SimulatedNode[] validators) => validators.Where(v => v.Id != Recorder.Leadership.Leader)
        .Sum(v => v.Stores.Durable.Entries is [.., var last] ? last.Index.Value : 0);

    private bool HasQuorum(IEnumerable<SimulatedNode> validators) =>
        validators.Select(v => v.Id).Intersect(Recorder.Members.Counted).Take(Recorder.Members.Quorum).Count() == Recorder.Members.Quorum;

    private bool Reaches(SimulatedNode from, SimulatedNode to) => from == to || !_world.Network.IsCut(from.NetworkNode, to.NetworkNode);

    private static bool Runs(SimulatedNode node) => node.IsUp && !node.Container.Cores.IsPaused(node.Index);
}
