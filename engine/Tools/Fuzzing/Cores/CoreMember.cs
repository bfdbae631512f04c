using Aurigraph.Checkers;
using Aurigraph.Conformance.Schedules;
using Aurigraph.Consensus;
using Aurigraph.Consensus.Driving;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Consensus.Reads;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing.Cores;

/// <summary>One core with its disk and state, across restarts and lost disks. Reports to the safety checkers as a node does.</summary>
/// <param name="options">The options of the core.</param>
/// <param name="appliesLater">Whether the state machine applies entries with a delay.</param>
/// <param name="cores">The cores that it is one of.</param>
internal sealed class CoreMember(CoreOptions options, bool appliesLater, WatchedCores cores) : IScheduledMember, ICoreEnvironment
{
    private MemberDisk _disk = new();
    private long _diskGeneration;
    private readonly List<MemberState> _states = [];
    private readonly Queue<LogEntry> _toApply = new();
    private MemberState? _arrived;
    private HyperRaft? _core;
    private CoreDriver? _driver;
    private bool _hasOutput;
    private LogIndex _logEnd;

    public NodeId Id => options.Self;

    public bool IsUp => _core is not null;

    public bool Leads => _core?.Role == RaftRole.Leader;

    public Term Term => _core?.Term ?? Term.Zero;

    /// <summary>Whether its disk or its state machine has work to do.</summary>
    public bool IsBusy => IsUp && (_disk.HasWrites || _toApply.Count > 0);

    /// <summary>The configuration that it knows; the initial one while it is down.</summary>
    public MemberConfiguration Configuration => _core?.Configuration ?? options.Configuration;

    /// <summary>How many messages, timer ticks, proposals and completed writes its cores have handled.</summary>
    public long Inputs { get; private set; }

    private MemberState? State => _states.Count == 0 ? null : _states[^1];

    public void Start()
    {
        if (IsUp)
            return;
        cores.Monitor.Restarted(Id, State?.Index ?? LogIndex.Zero, []);
        if (_diskGeneration != 0)
            cores.Monitor.DiskGenerationBegan(Id, _diskGeneration);
        Act(() =>
        {
            RestoredState found = _disk.Restore(State?.Mark);
            if (_disk.IsCorrupted && !CanStartFrom(found))
            {
                _disk.Repair();
                found = _disk.Restore(State?.Mark);
            }
            _core = new HyperRaft(options with { DiskGeneration = _diskGeneration }, found);
            _driver = new CoreDriver(_core, this);
            _logEnd = _disk.LastIndex;
            cores.Monitor.LogRecovered(Id, _disk.BeginIndex, _disk.Begin?.Term ?? Term.Zero, found.Entries);
            cores.Monitor.ConfigurationAdopted(Id, State?.ChangedAt ?? LogIndex.Zero, Voting(_core.Configuration));
        });
        Input(_ => { });
    }

    /// <summary>Simulates a power failure. Some writes in progress may have reached the disk. The state store may lose recent states, but
    /// not those that the log no longer covers.</summary>
    /// <param name="writesKept">How many writes in progress reached the disk.</param>
    /// <param name="isDamaging">Whether an entry on the disk gets corrupted.</param>
    public void Crash(int writesKept, bool isDamaging = false)
    {
        if (!IsUp)
            return;
        _core = null;
        cores.Coverage.Count("fault crash", 1);
        _toApply.Clear();
        _disk.Crash(writesKept);
        int least = _disk.Begin is null ? 0 : _states.FindIndex(s => s.Index >= _disk.BeginIndex) + 1;
        int kept = cores.Below(2) == 0 ? _states.Count : least + cores.Below(_states.Count - least + 1);
        _states.RemoveRange(kept, _states.Count - kept);
        if (isDamaging)
            _disk.Corrupt(cores.Below(1000));
    }

    /// <summary>The current disk generation.</summary>
    public long DiskGeneration => _diskGeneration;

    /// <summary>Loses the disk and restarts with a new disk generation.</summary>
    public void LoseDisk(long diskGeneration)
    {
        Crash(writesKept: 0);
        _disk = new MemberDisk();
        cores.Coverage.Count("new disk generation", 1);
        _states.Clear();
        _diskGeneration = diskGeneration;
        Start();
    }

    public void Advance(Duration elapsed) => Input(core => core.Advance(elapsed));

    public void Receive(Envelope envelope)
    {
        (ProtocolMessage message, MemberState? content, long diskGeneration) = (StateEnvelope)envelope;
        _arrived = content;
        Input(core => core.Step(message, diskGeneration));
    }

    /// <summary>Gives the core any input.</summary>
    public void Do(Action<HyperRaft> input) => Input(input);

    public void Read() => Input(core => core.Read(cores.Reads.Asked(Id)));

    /// <summary>Completes a disk write. A delayed state machine also applies one or two entries.</summary>
    public void Work()
    {
        if (_toApply.Count > 0)
            Input(core => Apply(core, 1 + cores.Below(2)));
        if (!IsUp || _disk.Complete() is not { } write)
            return;
        cores.Monitor.Durable(Id, write.Entries);
        Input(_ => _driver!.Complete(write));
    }

    /// <summary>Compacts the log, in memory and on disk, up to a few entries before the last applied and durable one.</summary>
    public void Compact(long kept) => Act(() =>
    {
        if (_core is not { } core)
            return;
        var upTo = LogIndex.Min(core.AppliedIndex - kept, LogIndex.Min(core.DurableIndex, _disk.LastIndex));
        if (upTo < core.FirstIndex || upTo <= _disk.BeginIndex || _states.Find(s => s.Index == upTo) is not { } state)
            return;
        _disk.Compact(state.Mark);
        core.Compact(upTo);
        cores.Monitor.LogCompacted(Id, upTo);
    });

    void ICoreEnvironment.Restore(SnapshotMark snapshot)
    {
        MemberState content = _arrived ?? throw new InvariantException($"{Id} restores {snapshot} without having received it.");
        while (_toApply.TryPeek(out LogEntry? included) && included.Index <= snapshot.Index)
            _toApply.Dequeue();
        _states.Add(content with { Index = snapshot.Index, Term = snapshot.Term, Configuration = snapshot.Configuration });
        cores.Coverage.Count("snapshot restored", 1);
        cores.Monitor.SnapshotRestored(Id, snapshot.Index, content.Hash, []);
        cores.Monitor.ConfigurationAdopted(Id, content.ChangedAt, Voting(_core!.Configuration));
    }

    void ICoreEnvironment.Observe(CoreOutput output)
    {
        if (output.Write is { } write)
            ReportLog(write);
        cores.Monitor.LeaderView(Id, _core!.Term, _core.Leader);
        foreach (ReadResult read in output.Reads)
            cores.Reads.Answered(Id, read);
    }

    void ICoreEnvironment.Send(ProtocolMessage message) =>
        cores.Send(new StateEnvelope(message, message is SnapshotRequest ? State : null, _diskGeneration));

    void ICoreEnvironment.Write(DurableWrite write) => _disk.Issue(write);

    void ICoreEnvironment.Apply(IReadOnlyList<LogEntry> committed)
    {
        cores.Reads.Committed(Id, Leads, [.. committed]);
        foreach (LogEntry entry in committed)
            _toApply.Enqueue(entry);
        if (appliesLater)
            return;
        Apply(_core!, committed.Count);
        _hasOutput = true;
    }

    /// <inheritdoc/>
    /// <remarks>The schedule lets time pass in steps of its own.</remarks>
    void ICoreEnvironment.ArmTimer(Duration untilDeadline)
    {
    }

    private void Input(Action<HyperRaft> input) => Act(() =>
    {
        if (_core is not { } core)
            return;
        Inputs++;
        input(core);
        do
        {
            _hasOutput = false;
            _driver!.ProcessOutput();
        }
        while (_hasOutput);
    });

    /// <summary>Runs an action. A core that throws an invariant error stays stopped.</summary>
    private void Act(Action action)
    {
        try
        {
            action();
        }
        catch (InvariantException broken)
        {
            cores.Monitor.Failed(Id, broken.Message);
            _core = null;
        }
    }

    /// <summary>Whether a core starts from the restored state.</summary>
    private bool CanStartFrom(RestoredState found)
    {
        try
        {
            return new HyperRaft(options, found).Term >= Term.Zero;
        }
        catch (InvariantException)
        {
            return false;
        }
    }

    private void ReportLog(DurableWrite write)
    {
        if (write.Snapshot is { } snapshot)
        {
            cores.Monitor.LogReplaced(Id, snapshot.Index, snapshot.Term);
            _logEnd = snapshot.Index;
        }
        if (write.Entries.IsEmpty)
            return;
        if (write.Entries.First.Index <= _logEnd)
        {
            cores.Coverage.Count("log truncated", 1);
            cores.Monitor.LogTruncated(Id, _core!.Term, write.Entries.First.Index);
        }
        cores.Monitor.LogAppended(Id, write.Entries);
        foreach (LogEntry change in write.Entries.Where(e => e.Payload is ConfigurationChange))
            cores.Monitor.ChangeAppended(Id, change.Index);
        _logEnd = write.Entries.Last.Index;
    }

    private void Apply(HyperRaft core, int most)
    {
        for (; most > 0 && _toApply.TryDequeue(out LogEntry? entry); most--)
            Apply(core, entry);
    }

    private void Apply(HyperRaft core, LogEntry entry)
    {
        ulong hash = StableHash.Mix(State?.Hash ?? StableHash.Empty, entry.TraceHash);
        cores.Monitor.Applied(Id, entry.Index, NodeId.None, 0, 0, skipped: false, content: 0, hash);
        MemberConfiguration before = core.Configuration;
        core.Applied(entry.Index);
        bool isChanged = core.Configuration != before;
        _states.Add(new MemberState(entry.Index, entry.Term, core.Configuration,
            isChanged ? entry.Index : State?.ChangedAt ?? LogIndex.Zero, hash));
        if (isChanged)
            cores.Monitor.ConfigurationAdopted(Id, entry.Index, Voting(core.Configuration));
    }

    private static VotingConfiguration Voting(MemberConfiguration members) =>
        new(members.Voters, members.Rule, members.VotersOutgoing, members.DiskGenerationOf);
}
