using Aurigraph.Consensus.Driving;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft;
using Aurigraph.Consensus.Raft.Durability;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Consensus.Reads;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Tests.Harness;

/// <summary>Members and the messages between them. Nothing happens by itself: the test decides each step. The safety properties are checked
/// after every step.</summary>
internal sealed class Cluster
{
    public static readonly Duration Heartbeat = Duration.FromMilliseconds(50);
    public static readonly Duration ElectionTimeoutMin = Duration.FromMilliseconds(150);

    private readonly Machine[] _machines;
    private readonly SafetyChecker _checker;
    private readonly List<ProtocolMessage> _inTransit = [];
    private readonly HashSet<(NodeId From, NodeId To)> _refusing = [];
    private readonly Queue<ProtocolMessage> _lost = new();
    private SafetyChecker.Snapshot? _before;
    private bool _isNews;

    public Cluster(
        int voters,
        int learners = 0,
        QuorumRule rule = QuorumRule.Majority,
        Func<CoreOptions, CoreOptions>? configure = null,
        ulong seed = 1,
        (long Term, long[] LogTerms)[]? found = null,
        int spares = 0)
    {
        var shared = new Dictionary<(long Index, long Term), LogEntry>();
        var configuration = new MemberConfiguration(
            Enumerable.Range(1, voters).Select(NodeId.Validator), Enumerable.Range(voters + 1, learners).Select(NodeId.Validator), rule);
        _machines = new Machine[voters + learners + spares];
        for (int i = 0; i < _machines.Length; i++)
        {
            var options = new CoreOptions
            {
                Self = NodeId.Validator(i + 1),
                Configuration = configuration,
                Heartbeat = Heartbeat,
                ElectionTimeoutMin = ElectionTimeoutMin,
                DrawElectionTimeout = () => ElectionTimeoutMin,
            };
            _machines[i] = new Machine(configure?.Invoke(options) ?? options, seed, machine => new Surroundings(this, machine));
            if (found is not null)
                _machines[i].Disk.Preset(new HardState(new Term(found[i].Term), NodeId.None, LogIndex.Zero),
                    found[i].LogTerms.Select(Found));
            _machines[i].Start();
        }

        _checker = new SafetyChecker(_machines);

        LogEntry Found(long term, int position)
        {
            if (!shared.TryGetValue((position, term), out LogEntry? entry))
                shared.Add((position, term),
                    entry = new LogEntry(new Term(term), new LogIndex(position + 1), new TestPayload(position + 1)));
            return entry;
        }
    }

    public IReadOnlyList<Machine> Machines => _machines;

    public SafetyChecker Checker => _checker;

    /// <summary>Messages sent and not yet delivered, oldest first.</summary>
    public IReadOnlyList<ProtocolMessage> InTransit => _inTransit;

    public long[] LogTerms(int number) =>
        [.. Enumerable.Range(1, (int)this[number].LastIndex.Value).Select(i => this[number].TermAt(new LogIndex(i)).Value)];

    /// <summary>Selects the messages that are lost when they are sent.</summary>
    public Func<ProtocolMessage, bool> IsLost { get; set; } = _ => false;

    /// <summary>Called for every message that is sent, including lost ones.</summary>
    public Action<ProtocolMessage> OnSent { get; set; } = _ => { };

    /// <summary>Takes the messages that are not lost instead of <see cref="InTransit"/>; null unless a schedule carries them.</summary>
    public Action<ProtocolMessage>? Carrier { get; set; }

    /// <summary>Machines whose disks complete no writes while <see cref="Settle"/> runs.</summary>
    public HashSet<int> StalledDisks { get; } = [];

    public HyperRaft this[int number] => _machines[number - 1].Core;

    public Machine Machine(int number) => _machines[number - 1];

    /// <summary>The leader of the highest term; null when there is none.</summary>
    public Machine? Leader => _machines.Where(m => m.IsUp && m.Core.Role == RaftRole.Leader).MaxBy(m => m.Core.Term);

    public void Advance(int number, Duration elapsed) => Input(_machines[number - 1], core => core.Advance(elapsed));

    public void AdvanceAll(Duration elapsed)
    {
        foreach (Machine? machine in _machines.Where(m => m.IsUp))
            Advance(machine.Id.Number, elapsed);
    }

    public ProposeResult Propose(int number, params TestPayload[] payloads)
    {
        ProposeResult result = default;
        Input(_machines[number - 1], core =>
        {
            foreach (TestPayload payload in payloads)
                result = core.Propose(payload);
        });
        return result;
    }

    /// <summary>Gives a machine any input.</summary>
    public void Do(int number, Action<HyperRaft> input) => Input(_machines[number - 1], input);

    /// <summary>Proposes a membership change.</summary>
    public ProposeResult ProposeChange(int number, ConfigurationChange change)
    {
        ProposeResult result = default;
        Input(_machines[number - 1], core => result = core.ProposeChange(change));
        return result;
    }

    /// <summary>Requests a read. The checker verifies that the answer includes everything acknowledged so far.</summary>
    public ReadOutcome Read(int number)
    {
        ReadOutcome outcome = default;
        Input(_machines[number - 1], core => outcome = core.Read(_checker.Asked(number)));
        return outcome;
    }

    /// <summary>Compacts the log of a machine as far as allowed.</summary>
    public void Compact(int number, LogIndex upTo) => _machines[number - 1].Compact(upTo);

    /// <summary>Delivers a message to its receiver, whether or not it was ever sent.</summary>
    public void Step(ProtocolMessage message)
    {
        Machine receiver = _machines[message.To.Number - 1];
        if (receiver.IsUp)
            Input(receiver, core => core.Step(message));
        ReportSnapshot(message, delivered: receiver.IsUp);
    }

    public void Deliver(int position)
    {
        ProtocolMessage message = _inTransit[position];
        _inTransit.RemoveAt(position);
        Step(message);
    }

    public void Duplicate(int position) => _inTransit.Add(_inTransit[position]);

    public void Drop(int position)
    {
        ProtocolMessage message = _inTransit[position];
        _inTransit.RemoveAt(position);
        ReportSnapshot(message, delivered: false);
    }

    public void DropAll()
    {
        while (_inTransit.Count > 0)
            Drop(0);
    }

    /// <summary>Tells the sender of a snapshot whether it arrived.</summary>
    private void ReportSnapshot(ProtocolMessage message, bool delivered)
    {
        if (message is SnapshotRequest && _machines[message.From.Number - 1] is { IsUp: true } sender)
            Input(sender, core => core.ReportSnapshot(message.To, delivered));
    }

    /// <summary>Makes the oldest write of a machine durable.</summary>
    public void CompleteWrite(int number)
    {
        Machine machine = _machines[number - 1];
        DurableWrite write = machine.Disk.Complete();
        _checker.Persisted(machine);
        Input(machine, _ => machine.Driver.Complete(write));
    }

    public void Crash(int number, int reachedThePlatter = 0, int appliedKept = int.MaxValue)
    {
        _machines[number - 1].Crash(reachedThePlatter, appliedKept);
        _checker.Persisted(_machines[number - 1]);
        _checker.Crashed(_machines[number - 1]);
    }

    public void Restart(int number)
    {
        _machines[number - 1].Start();
        _checker.Restarted(_machines[number - 1]);
        Input(_machines[number - 1], _ => { });
    }

    /// <summary>Makes the transport from one member to another refuse messages until <see cref="Accept"/>.</summary>
    public void Refuse(int from, int to) => _refusing.Add((NodeId.Validator(from), NodeId.Validator(to)));

    public void Accept(int from, int to)
    {
        if (_refusing.Remove((NodeId.Validator(from), NodeId.Validator(to))) && _machines[from - 1].IsUp)
            Input(_machines[from - 1], core => core.Drained(NodeId.Validator(to)));
    }

    public void AcceptAll()
    {
        foreach ((NodeId from, NodeId to) in _refusing.Order().ToArray())
            Accept(from.Number, to.Number);
    }

    /// <summary>Loses every message between the given members and the others.</summary>
    public void Isolate(params int[] numbers) =>
        IsLost = message => numbers.Contains(message.From.Number) != numbers.Contains(message.To.Number);

    /// <summary>Advances all clocks in small steps and settles after each.</summary>
    public void Live(Duration time)
    {
        var step = Duration.FromMilliseconds(5);
        for (Duration passed = Duration.Zero; passed < time; passed += step)
        {
            AdvanceAll(step);
            Settle();
        }
    }

    public void Heal() => IsLost = _ => false;

    /// <summary>Delivers messages in order and completes writes until nothing is left to do.</summary>
    public void Settle()
    {
        for (int steps = 0; ; steps++)
        {
            Assert.True(steps < 100_000, "The members keep sending without time passing.");
            if (_inTransit.Count > 0)
                Deliver(0);
            else if (_machines.FirstOrDefault(m => m.Disk.UnderWay > 0 && !StalledDisks.Contains(m.Id.Number)) is { } machine)
                CompleteWrite(machine.Id.Number);
            else
                return;
        }
    }

    /// <summary>Makes a member time out and win the election.</summary>
    public void Elect(int number)
    {
        foreach (Machine? other in _machines.Where(m => m.IsUp && m.Id.Number != number && m.Core.Role != RaftRole.Leader
            && m.Core.Leader.IsNone == false))
            Advance(other.Id.Number, ElectionTimeoutMin);
        Advance(number, ElectionTimeoutMin * 2);
        Settle();
        Assert.Equal(RaftRole.Leader, this[number].Role);
    }

    private void Input(Machine machine, Action<HyperRaft> input)
    {
        _before = _checker.Before(machine);
        _isNews = false;
        input(machine.Core);
        machine.Driver.ProcessOutput();
        if (_isNews)
            Input(machine, _ => { });
        while (_lost.TryDequeue(out ProtocolMessage? lost))
            ReportSnapshot(lost, delivered: false);
    }

    private void Send(ProtocolMessage message)
    {
        _checker.Sent(message);
        OnSent(message);
        if (IsLost(message))
            _lost.Enqueue(message);
        else if (Carrier is not null)
            Carrier(message);
        else
            _inTransit.Add(message);
    }

    /// <summary>Connects a machine to the others, its disk and the checker.</summary>
    private sealed class Surroundings(Cluster cluster, Machine machine) : ICoreEnvironment
    {
        public void Restore(SnapshotMark snapshot) => machine.Restore(cluster._checker.StateAt(snapshot));

        public void Observe(CoreOutput output)
        {
            cluster._checker.After(machine, cluster._before!, output);
            cluster._checker.Answered(machine, output.Reads);
        }

        public void Send(ProtocolMessage message)
        {
            if (!cluster._refusing.Contains((message.From, message.To)))
            {
                cluster.Send(message);
                return;
            }

            machine.Core.SendRefused(message);
            cluster._isNews = true;
        }

        public void Write(DurableWrite write) => machine.Disk.Issue(write);

        public void Apply(IReadOnlyList<LogEntry> committed)
        {
            foreach (LogEntry entry in committed)
                machine.Apply(entry);
            cluster._isNews = true;
        }

        /// <inheritdoc/>
        /// <remarks>The test lets time pass.</remarks>
        public void ArmTimer(Duration untilDeadline)
        {
        }
    }
}
