using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Node.Events;
using Aurigraph.Simulation.Load;
using Aurigraph.Simulation.Time;
using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Simulation.Faults;

/// <summary>Runs a <see cref="FaultSchedule{TStep}"/> in virtual time. <see cref="FaultAppliers"/> injects the faults.</summary>
internal sealed class FaultDriver
{
    private readonly Kernel _kernel;
    private readonly SimulatedWorld _world;
    private readonly FrozenProcesses _frozen = new();
    private readonly FaultRecords _records = new();
    private readonly FaultTargets _targets;
    private readonly FaultSchedule<Action> _schedule;
    private readonly Dictionary<NodeId, (VirtualTime UpAt, VirtualTime FrozenUntil)> _starting = [];
    private readonly MemberPlan _members;
    private readonly HashSet<NodeId> _left = [];
    private bool _hasBegun;
    private int _pendingSteps;

    public FaultDriver(Kernel kernel, SimulatedWorld world)
    {
        _kernel = kernel;
        _world = world;
        world.Recorder.Leadership.LeaderFound += OnLeaderFound;
        _members = new MemberPlan(world.Experiment.FirstVoters, world.Experiment.Joining);
        world.Recorder.Members.Changed += OnMembersChanged;
        _targets = new FaultTargets(world.Experiment.Deployment, () => world.Recorder.Leadership.Leader,
            () => _members.TargetVoters.Where(n => world.Find(n).IsUp));
        _schedule = new FaultSchedule<Action>(_targets, (due, takeStep) => At(VirtualTime.Zero + due, () => takeStep().Invoke()));
        FaultAppliers appliers = new(this, world);
        foreach (Fault fault in world.Experiment.Faults)
            _schedule.Plan(fault, fault.ApplierIn(appliers));
    }

    /// <summary>The nodes that faults slow down.</summary>
    public Slowdowns Slowdowns { get; } = new();

    /// <summary>When the last fault so far ends that makes a node or a link slower without stopping it.</summary>
    public VirtualTime SlowedUntil { get; private set; }

    /// <summary>The validator that a <c>slow</c> fault has hit, if that is the only fault so far; otherwise none.</summary>
    public NodeId Straggler { get; private set; }

    /// <summary>Whether a validator has yet to leave, or runs without a vote because it joins or has lost its disk. One that is down
    /// cannot join until the operator starts it.</summary>
    public bool AreMembersChanging =>
        _members.AwaitsLeaver || _members.TargetVoters.Except(_world.Recorder.Members.Counted).Any(n => _world.Find(n).IsUp);

    /// <summary>Whether no fault is in force or still to come, apart from those that wait for a leader.</summary>
    public bool AreOver => _pendingSteps == 0;

    /// <summary>The faults that had an effect. Those still in force end at the given instant.</summary>
    public IReadOnlyList<FaultSpan> Spans(VirtualTime end) =>
        [.. _records.Spans(end).Concat(_members.Spans.Select(s => s with { EndMs = Math.Min(s.EndMs, end.Milliseconds) }))
            .OrderBy(s => s.StartMs)];

    /// <summary>Warnings about the faults that had no effect because their target was down or not found.</summary>
    public IEnumerable<Warning> Warnings => _records.Warnings;

    /// <summary>Returns the faults that have fired since the last call, without changes of members.</summary>
    public IReadOnlyList<FaultSpan> TakeFired() => _records.TakeFired();

    /// <summary>Passes the nodes of a target to an action, as soon as the schedule admits it.</summary>
    public void OnTarget(Fault fault, string target, Action<IReadOnlyList<SimulatedNode>> action) =>
        OnTargets(fault, [target], aim => action(Find(aim.Nodes[0])));

    /// <summary>Passes the nodes of several targets to an action, as soon as the schedule admits it, unless there is an obstacle.</summary>
    public void OnTargets(Fault fault, IReadOnlyList<string> targets, Action<FaultAim> action) => _schedule.Admit(fault, targets, () =>
    {
        Duration now = _kernel.Now - VirtualTime.Zero;
        FaultAim aim = _targets.Aim(fault, targets, now);
        if (aim.Obstacle is null)
            action(aim);
        else
            _records.AddMissed(aim, now);
    })?.Invoke();

    /// <summary>The nodes with these IDs.</summary>
    public IReadOnlyList<SimulatedNode> Find(IEnumerable<NodeId> nodes) => [.. nodes.Select(_world.Find)];

    /// <summary>The gateways in the targets of a fault, if its kind hits gateways.</summary>
    public SimulatedGateway[] GatewaysOf(Fault fault) => _world.Gateways.On(fault.GatewayHostsIn(_world.Experiment.Deployment));

    /// <summary>Records for the result that a fault begins now. Call it before the fault takes effect.</summary>
    /// <param name="fault">The fault.</param>
    /// <param name="nodes">Its target; empty if it has no particular one.</param>
    public void Note(Fault fault, IReadOnlyList<SimulatedNode> nodes)
    {
        bool hitsProcess = fault is CrashFault or RestartFault or PauseFault;
        bool hitsGateway = GatewaysOf(fault).Any(gateway => !gateway.IsCrashed);
        FaultBegan began = _records.Add(fault, _kernel.Now, [.. nodes.Select(n => n.Id)],
            n => hitsGateway || _world.Find(n).IsUp || (hitsProcess && _starting.ContainsKey(n)));
        _world.Recorder.On(began);
        if (fault is SlowFault or StallFault or LinkFault or ClockFault or MemoryFault)
            SlowedUntil = VirtualTime.Max(SlowedUntil, began.End);
        Straggler = !_hasBegun && fault is SlowFault && nodes is [{ Id.Role: NodeRole.Validator } only] ? only.Id : NodeId.None;
        _hasBegun = true;
        if (began.End > _kernel.Now && began.End < VirtualTime.Never)
            At(began.End, () => _world.Recorder.On(new FaultEnded(began.Node, began.What)));
    }

    /// <summary>Runs an action after some time.</summary>
    public void After(Duration time, Action action) => At(_kernel.Now + time, action);

    /// <summary>Whether a node is up, or its process is starting.</summary>
    public bool HasProcess(SimulatedNode node) => node.IsUp || _starting.ContainsKey(node.Id);

    /// <summary>Whether a node is a member, and fits into its container.</summary>
    public bool MayRun(SimulatedNode node) => !node.Container.LacksMemory && !_members.NonMembers.Contains(node.Id);

    /// <summary>Whether a validator has been a member, and has left.</summary>
    public bool HasLeft(SimulatedNode node) => _left.Contains(node.Id) && _members.NonMembers.Contains(node.Id);

    /// <summary>Starts the processes of nodes. The nodes are up after the startup time.</summary>
    public void Start(IReadOnlyList<SimulatedNode> nodes)
    {
        VirtualTime upAt = _kernel.Now + _world.Experiment.Startup;
        foreach (SimulatedNode node in nodes)
        {
            if (upAt == _kernel.Now)
                BringUp(node);
            else if (!node.IsUp && _starting.TryAdd(node.Id, (upAt, _kernel.Now)))
                At(upAt, () => FinishStartup(node));
        }
    }

    /// <summary>Freezes the processes of nodes. One that is starting is up later by the time for which it was frozen.</summary>
    public void Pause(IReadOnlyList<SimulatedNode> nodes, Duration length)
    {
        After(length, _frozen.Begin(nodes));
        VirtualTime end = _kernel.Now + length;
        foreach (SimulatedNode node in nodes)
        {
            if (!_starting.TryGetValue(node.Id, out (VirtualTime UpAt, VirtualTime FrozenUntil) start) || end <= start.FrozenUntil)
                continue;
            VirtualTime upAt = start.UpAt + (end - VirtualTime.Max(_kernel.Now, start.FrozenUntil));
            _starting[node.Id] = (upAt, end);
            At(upAt, () => FinishStartup(node));
        }
    }

    /// <summary>Kills the process of a node, also while it is starting.</summary>
    /// <param name="node">The node.</param>
    /// <param name="disk">What it is to find on its disk.</param>
    public void Crash(SimulatedNode node, DiskAfterCrash disk)
    {
        if (_starting.Remove(node.Id) && !node.IsUp)
            node.Stores.InterruptOpening();
        node.Crash(disk);
    }

    /// <summary>Starts a validator and makes it a member.</summary>
    public void Join(JoinFault fault)
    {
        _members.Join(fault, _kernel.Now);
        Start([_world.Find(fault.Node)]);
        SetVoters();
    }

    /// <summary>Removes a validator from the members, then stops it.</summary>
    public void Leave(LeaveFault fault, NodeId node)
    {
        _members.Leave(fault, node, _kernel.Now);
        _left.Add(node);
        SetVoters();
        OnMembersChanged();
    }

    private void FinishStartup(SimulatedNode node)
    {
        if (!_starting.TryGetValue(node.Id, out (VirtualTime UpAt, VirtualTime) start) || start.UpAt != _kernel.Now)
            return; // It crashed or was paused while it was starting.
        _starting.Remove(node.Id);
        BringUp(node);
    }

    /// <summary>Lets a node run, unless it is not a member or does not fit into its container.</summary>
    private void BringUp(SimulatedNode node)
    {
        if (!MayRun(node))
            return;
        _frozen.OnStart(node);
        node.Start();
        _records.OnStart(node.Id, _kernel.Now);
        if (_members.IsChanged && node.Id.Role == NodeRole.Validator)
            node.SetVoters(_members.TargetVoters);
    }

    /// <summary>Tells all running validators which members should vote. Other validators are told when they start.</summary>
    private void SetVoters()
    {
        foreach (SimulatedNode node in _world.Nodes.Where(n => n.Id.Role == NodeRole.Validator))
            node.SetVoters(_members.TargetVoters);
    }

    /// <summary>Stops nodes that are no longer members. Each stops in an event of its own, because the current event may be inside one of
    /// its handlers.</summary>
    private void OnMembersChanged()
    {
        foreach (NodeId left in _members.CompleteChanges(_world.Recorder.Members.Voters, _world.Recorder.Members.Needed, _kernel.Now))
            At(_kernel.Now, () => _world.Find(left).Crash());
    }

    private void OnLeaderFound(NodeId leader)
    {
        _targets.NoteLeader();
        if (_schedule.IsAwaitingLeader)
            At(_kernel.Now, InjectNext);
    }

    /// <summary>Injects the first fault that waits for a leader, then the next one. If a fault ends the leadership, the others go on
    /// waiting.</summary>
    private void InjectNext()
    {
        if (_schedule.TakeAwaiting(_kernel.Now - VirtualTime.Zero) is not { } inject)
            return;
        inject();
        At(_kernel.Now, InjectNext);
    }

    private void At(VirtualTime time, Action action)
    {
        _pendingSteps++;
        _kernel.PostAt(time, new ScheduledFault(this, action));
    }

    private sealed class ScheduledFault(FaultDriver driver, Action action) : IKernelEvent
    {
        public void Fire(long argument)
        {
            driver._pendingSteps--;
            action();
        }
    }
}
