using System.Diagnostics;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Measurement;
using Aurigraph.Node.Events;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Processes;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Testbed.Faults;

/// <summary>Runs a <see cref="FaultSchedule{TStep}"/> in a live run. <see cref="LiveFaultAppliers"/> injects the faults.</summary>
internal sealed partial class LiveFaults
{
    private readonly ClusterView _view;
    private readonly ProcessGroup<IRunHost> _nodes;
    private readonly PriorityQueue<Func<Duration, Task>, (long At, int Order)> _due = new();
    private readonly FaultSchedule<Func<Duration, Task>> _schedule;
    private readonly FaultTargets _targets;
    private readonly FaultRecords _records = new();
    private readonly List<(VirtualTime At, NodeEvent Event)> _events = [];
    private readonly List<double> _startupsMs = [];
    private readonly HashSet<NodeId> _killedSinceStart = [];
    private readonly HashSet<NodeId> _everStarted;
    private readonly DiskFaults _disks = new();
    private readonly List<Task<Func<Task>>> _underWay = [];
    private readonly CancellationToken _cancellation;
    private readonly MemberPlan _members;
    private Duration _now;
    private int _order;
    private int _endsPlanned;

    /// <summary>Schedules the faults of a scenario.</summary>
    public LiveFaults(ExperimentDefinition experiment, ClusterView view, ProcessGroup<IRunHost> nodes, CancellationToken cancellation)
    {
        (_view, _nodes, _cancellation) = (view, nodes, cancellation);
        Network = new NetworkFaults(experiment.Deployment);
        _members = new MemberPlan(experiment.FirstVoters, experiment.Joining);
        Down.UnionWith(_members.NonMembers);
        _everStarted = [.. experiment.Deployment.AllNodes.Except(experiment.Joining)];
        _targets = new FaultTargets(experiment.Deployment, () => view.Leader,
            () => _members.TargetVoters.Where(n => nodes.IsUp(n) && !Down.Contains(n)));
        _schedule = new FaultSchedule<Func<Duration, Task>>(_targets, (due, takeStep) => Plan(due, now => takeStep().Invoke(now)));
        foreach (Fault fault in experiment.Faults)
            _schedule.Plan(fault, now => InjectAsync(fault, now));
    }

    /// <summary>Raised when a node has died.</summary>
    public event Action<NodeId>? Died;

    /// <summary>Raised when a node is up again.</summary>
    public event Action<NodeId>? Started;

    /// <summary>The faults that fired, ordered by time.</summary>
    public IEnumerable<FaultSpan> Spans => _records.Spans(VirtualTime.Never).Concat(_members.Spans).OrderBy(s => s.StartMs);

    /// <summary>The beginning and the end of each fault that fired, ordered by the time since the start of the run.</summary>
    public IEnumerable<(VirtualTime At, NodeEvent Event)> Events => _events.OrderBy(e => e.At);

    /// <summary>Mean time from the start of a process until its node was up; null if no fault started one.</summary>
    public double? StartupMs => _startupsMs.Count == 0 ? null : _startupsMs.Average();

    /// <summary>Returns the faults that have fired since the last call, without changes of members.</summary>
    public IReadOnlyList<FaultSpan> TakeFired() => _records.TakeFired();

    /// <summary>The network faults in force. Call <see cref="SendRulesAsync"/> after a change.</summary>
    public NetworkFaults Network { get; }

    /// <summary>What the reader of the result should know about the faults.</summary>
    public IEnumerable<Warning> Warnings => [.. _records.Warnings, .. _refusals.Values];

    /// <summary>Safety violations that only the injected faults reveal.</summary>
    public List<string> Violations { get; } = [];

    /// <summary>Nodes whose log a fault has damaged. They stay down.</summary>
    public HashSet<NodeId> Damaged { get; } = [];

    /// <summary>Number of times that nodes were started again. As in a simulation, a start that a damaged log refuses is none.</summary>
    public int Restarts { get; private set; }

    /// <summary>Nodes that are down because of a fault, have not joined yet, have left, or are being started.</summary>
    public HashSet<NodeId> Down { get; } = [];

    /// <summary>Whether no fault is in progress: killed nodes are up again, members have joined or left, and no fault waits for a leader.
    /// Faults that are not due yet do not count.</summary>
    public bool AreOver => _underWay.Count == 0 && !_schedule.IsAwaitingLeader && _endsPlanned == 0 && !_members.IsOpen;

    /// <summary>Fires the faults that are due.</summary>
    /// <param name="now">Time since the start of the run.</param>
    public async Task FireDueAsync(Duration now)
    {
        _now = now;
        _targets.NoteLeader();
        foreach (Task<Func<Task>> done in _underWay.Where(t => t.IsCompleted).ToList())
            await ConcludeAsync(done).ConfigureAwait(false);
        while (_due.TryPeek(out Func<Duration, Task>? action, out (long At, int Order) key) && key.At <= now.Nanoseconds)
        {
            _due.Dequeue();
            await action(now).ConfigureAwait(false);
        }
        foreach (NodeId left in _members.CompleteChanges(_view.Members.Voters, _view.Members.Needed, VirtualTime.Zero + now))
        {
            Down.Add(left);
            _underWay.Add(Task.Run(() => EndAsync(left))); // Takes seconds; other faults must fire meanwhile.
        }
        // One per call: the view shows only later whether this fault has ended the leadership.
        if (_schedule.TakeAwaiting(now) is { } inject)
            await inject(now).ConfigureAwait(false);
    }

    /// <summary>Waits for the starts and stops in progress.</summary>
    public async Task FinishAsync()
    {
        foreach (Task<Func<Task>> one in _underWay.ToList())
            await ConcludeAsync(one).ConfigureAwait(false);
    }

    /// <summary>Passes the nodes of a target and the current time to an action, as soon as the schedule admits it.</summary>
    public Task OnTargetAsync(Fault fault, string target, Duration now, Func<IReadOnlyList<NodeId>, Duration, Task> action) =>
        OnTargetsAsync(fault, [target], now, (aim, at) => action(aim.Nodes[0], at));

    /// <summary>Passes the nodes of several targets and the current time to an action, as soon as the schedule admits it, unless there is
    /// an obstacle.</summary>
    public Task OnTargetsAsync(Fault fault, IReadOnlyList<string> targets, Duration now, Func<FaultAim, Duration, Task> action) =>
        _schedule.Admit(fault, targets, at =>
        {
            FaultAim aim = _targets.Aim(fault, targets, at);
            if (aim.Obstacle is null)
                return action(aim, at);
            _records.AddMissed(aim, at);
            return Task.CompletedTask;
        })?.Invoke(now) ?? Task.CompletedTask;

    /// <summary>Kills those of the nodes that are up.</summary>
    /// <returns>The killed nodes.</returns>
    public async Task<IReadOnlyList<NodeId>> KillAsync(IReadOnlyList<NodeId> nodes)
    {
        NodeId[] killed = [.. nodes.Where(_nodes.IsUp)];
        Down.UnionWith(killed);
        _killedSinceStart.UnionWith(killed);
        await _nodes.KillAsync(killed).ConfigureAwait(false);
        foreach (NodeId node in killed)
            Died?.Invoke(node);
        return killed;
    }

    /// <summary>Starts those of the nodes that are down, apart from those that are not members.</summary>
    public void Start(IReadOnlyList<NodeId> nodes)
    {
        foreach (NodeId node in nodes.Where(n => !_nodes.IsUp(n) && !_members.NonMembers.Contains(n)))
            _underWay.Add(StartAsync(node));
    }

    /// <summary>Starts a validator and makes it a member.</summary>
    public async Task JoinAsync(JoinFault fault, Duration now)
    {
        _members.Join(fault, VirtualTime.Zero + now);
        _underWay.Add(StartAsync(fault.Node));
        await SetVotersAsync().ConfigureAwait(false);
    }

    /// <summary>Removes a validator from the members. It is stopped once that has taken effect.</summary>
    public async Task LeaveAsync(LeaveFault fault, NodeId node, Duration now)
    {
        _members.Leave(fault, node, VirtualTime.Zero + now);
        await SetVotersAsync().ConfigureAwait(false);
    }

    /// <summary>Records for the result that a fault begins. Call it before the fault takes effect.</summary>
    /// <param name="fault">The fault.</param>
    /// <param name="nodes">Its target; empty if it has no particular one.</param>
    /// <param name="now">Time since the start of the run.</param>
    public void Note(Fault fault, IReadOnlyList<NodeId> nodes, Duration now)
    {
        VirtualTime start = VirtualTime.Zero + now;
        FaultBegan began = _records.Add(fault, start, nodes, _nodes.IsUp);
        _events.Add((start, began));
        if (began.End > start)
            _events.Add((began.End, new FaultEnded(began.Node, began.What)));
    }

    /// <summary>Continues or ends a fault later. Until then it is in progress.</summary>
    /// <param name="at">Time since the start of the run.</param>
    /// <param name="next">Receives the time at which it is called.</param>
    public void Continue(Duration at, Func<Duration, Task> next)
    {
        _endsPlanned++;
        Plan(at, now =>
        {
            _endsPlanned--;
            return next(now);
        });
    }

    private Task InjectAsync(Fault fault, Duration now) => fault.ApplierIn(LiveFaultAppliers.Instance)?.Invoke(this, now)
        ?? throw new LiveRunException($"Live runs do not support this fault: {fault}.");

    /// <summary>Starts and stops run in the background. Their consequences are applied here, one after the other.</summary>
    private async Task ConcludeAsync(Task<Func<Task>> one)
    {
        Func<Task> conclude = await one.ConfigureAwait(false);
        _underWay.Remove(one);
        await conclude().ConfigureAwait(false);
    }

    private async Task<Func<Task>> StartAsync(NodeId node)
    {
        bool isFirst = _everStarted.Add(node);
        if (!isFirst && !Damaged.Contains(node))
            Restarts++;
        _disks.OnStart(node);
        _killedSinceStart.Remove(node);
        var startup = Stopwatch.StartNew();
        bool isUp;
        try
        {
            isUp = await _nodes.Of(node).StartAsync(node, _cancellation).ConfigureAwait(false);
        }
        catch (LiveRunException refusal) when (refusal.IsRefusal && Damaged.Contains(node))
        {
            return () => RefusedAsync(node, refusal);
        }
        startup.Stop();
        return async () =>
        {
            // A node that has ended by itself meanwhile counts as started, so that the run notices its end.
            if (!isUp || _killedSinceStart.Contains(node) || _members.NonMembers.Contains(node))
                return;
            if (Damaged.Remove(node))
                Violations.Add($"damage is detected: {node} started although its log was damaged");
            _startupsMs.Add(startup.Elapsed.TotalMilliseconds);
            Down.Remove(node);
            _records.OnStart(node, VirtualTime.Zero + _now);
            Started?.Invoke(node);
            await SendStandingOrdersAsync(node).ConfigureAwait(false);
        };
    }

    private async Task<Func<Task>> EndAsync(NodeId node)
    {
        await _nodes.KillAsync([node]).ConfigureAwait(false);
        return () =>
        {
            Died?.Invoke(node);
            return Task.CompletedTask;
        };
    }

    /// <summary>Gives a node that has started the orders that still apply.</summary>
    private async Task SendStandingOrdersAsync(NodeId node)
    {
        if (_members.IsChanged && node.Role == NodeRole.Validator)
            await SendAsync(node, new VotersOrder(_members.TargetVoters)).ConfigureAwait(false);
        if (Network.RulesOf(node, _now) is { Count: > 0 } rules)
            await SendAsync(node, new PathsOrder(rules)).ConfigureAwait(false);
        if (_disks.Of(node) is var troubles && troubles != DiskFaults.Sound)
            await SendAsync(node, troubles).ConfigureAwait(false);
    }

    /// <summary>Tells all running validators which voters the cluster should have. The others are told after they start.</summary>
    private async Task SetVotersAsync()
    {
        foreach (NodeId node in _nodes.Nodes.Where(n => n.Role == NodeRole.Validator && !Down.Contains(n)))
            await SendAsync(node, new VotersOrder(_members.TargetVoters)).ConfigureAwait(false);
    }

    private void Plan(Duration at, Func<Duration, Task> action) => _due.Enqueue(action, (at.Nanoseconds, _order++));
}
