using Aurigraph.Conformance.Vectors;
using Aurigraph.Consensus;
using Aurigraph.Consensus.Driving;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft;
using Aurigraph.Consensus.Raft.Durability;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Consensus.Reads;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Conformance.Interaction;

/// <summary>
/// A core with its disk and state machine, all driven by directives. The output of a leader is drained after every input, so that each
/// proposal and each new commit index is sent separately. The output of a follower is drained when it is inspected, so that its answers
/// wait for one write. <c>process-ready</c> then takes all drained output at once, as the harness of etcd raft takes a Ready.
/// <para>In synchronous mode, the same step writes, applies and reports completion to the core. In asynchronous mode, an append thread and
/// an apply thread do so when directives call them, and the core learns of it through separate messages.</para>
/// </summary>
internal sealed class ScriptedNode : ICoreEnvironment
{
    private const long SizeOfBareEntry = 16;
    private readonly NodeSetup _setup;
    private readonly NodeStorage _storage;
    private readonly Queue<LogEntry> _committed = [];
    private readonly Queue<AppendWork> _appends = [];
    private readonly Queue<ApplyWork> _applies = [];
    private readonly Dictionary<long, string> _readNames = [];
    private readonly List<string> _answeredReads = [];
    private List<string> _newlyAnsweredReads = [];
    private List<Parcel> _messages = [];
    private List<PeerParcel> _answers = [];
    private List<DurableWrite> _writes = [];
    private List<string> _ownAnswers = [];
    private HardState _described;
    private CoreDriver _driver;

    // Set while the core learns that a write is durable.
    private bool _isCompleting;

    public ScriptedNode(NodeId id, NodeSetup setup)
    {
        Id = id;
        _setup = setup;
        LogIndex start = setup.Start?.Index ?? LogIndex.Zero;
        _described = new HardState(Term.Zero, NodeId.None, start);
        AppliedMark = setup.Start;
        _storage = new NodeStorage(setup.Start, _described);
        Core = new HyperRaft(setup.OptionsFor(id), _storage.Restored(AppliedMark));
        _driver = new CoreDriver(Core, this);
        _driver.ProcessOutput();
    }

    /// <summary>The node's ID.</summary>
    public NodeId Id { get; }

    /// <summary>The node's number in transcripts.</summary>
    public int Number => NodeNumber.Of(Id);

    /// <summary>The core, for inspection only. All changes go through <see cref="Do"/>.</summary>
    public HyperRaft Core { get; private set; }

    /// <summary>The snapshot of its state machine; null if nothing is applied.</summary>
    public SnapshotMark? AppliedMark { get; private set; }

    /// <summary>The output of <c>reads</c>: the reads that may be answered, each with the index that must be applied first.</summary>
    public IReadOnlyList<string> AnsweredReads => _answeredReads.Count == 0 ? ["no read is answered"] : _answeredReads;

    /// <summary>Whether <c>process-ready</c> has anything to do.</summary>
    public bool HasReady
    {
        get
        {
            _driver.ProcessOutput();
            return _messages.Count > 0 || _answers.Count > 0 || _newlyAnsweredReads.Count > 0 || _writes.Count > 0 || Appliable(0)
                || (_setup.IsAsynchronous && _described != Described);
        }
    }

    /// <summary>Whether the append thread has anything to do.</summary>
    public bool HasAppendWork => _appends.Count > 0;

    /// <summary>Whether the apply thread has anything to do.</summary>
    public bool HasApplyWork => _applies.Count > 0;

    /// <summary>The output of <c>raft-log</c>: all entries that the node has accepted or, if it writes asynchronously, those on its
    /// disk.</summary>
    public IReadOnlyList<string> LogText => _setup.IsAsynchronous || Core.LastIndex < Core.FirstIndex
        ? _storage.Text
        : [.. Enumerable.Range(0, (int)(Core.LastIndex - Core.FirstIndex) + 1).Select(i => EntryText.Of(Core.Entry(Core.FirstIndex + i)))];

    private HardState Described => new(Core.Term, Core.VotedFor, Core.CommitIndex);

    /// <summary>Passes one input to the core and handles the output.</summary>
    public void Do(Action<HyperRaft> input)
    {
        input(Core);
        if (Core.Role == RaftRole.Leader)
            _driver.ProcessOutput();
    }

    /// <summary>Receives a message. Drains the output first, since a new term discards pending answers of the old one.</summary>
    public void Receive(ProtocolMessage message)
    {
        if (message.Term > Core.Term || message is TimeoutNow)
            _driver.ProcessOutput();
        Do(core => core.Step(message));
    }

    /// <summary>Starts an election. Drains the output first, since this also starts a new term.</summary>
    public void Campaign()
    {
        _driver.ProcessOutput();
        Do(core => core.Campaign());
    }

    /// <summary>Lets time pass, one tick at a time.</summary>
    public void Ticks(long count)
    {
        for (long i = 0; i < count; i++)
        {
            _driver.ProcessOutput();
            Do(core => core.Advance(NodeSetup.Tick));
        }
    }

    /// <summary>Lets time pass until the next heartbeat is due.</summary>
    public void TickHeartbeat() => Ticks(_setup.HeartbeatTicks);

    /// <summary>Lets time pass for the minimum election timeout.</summary>
    public void TickElection() => Ticks(_setup.ElectionTicks);

    /// <summary>Sets the current election timeout in ticks.</summary>
    public void SetElectionTimeout(long ticks) => Do(core => core.SetElectionTimeout(NodeSetup.Tick * ticks));

    /// <summary>Removes entries up to an index from memory and disk.</summary>
    public void Compact(LogIndex upTo)
    {
        Term term = Core.LastIndex >= upTo && Core.FirstIndex <= upTo ? Core.TermAt(upTo) : Term.Zero;
        Do(core => core.Compact(upTo));
        if (term > Term.Zero)
            _storage.Compact(new SnapshotMark(upTo, term, Core.Configuration));
    }

    /// <summary>Crashes the node and restarts it from its disk and state machine. Everything that was not written or sent is
    /// lost.</summary>
    public void Restart()
    {
        _messages = [];
        _answers = [];
        _writes = [];
        _ownAnswers = [];
        _newlyAnsweredReads = [];
        _committed.Clear();
        _appends.Clear();
        _applies.Clear();
        _described = _storage.State;
        Core = new HyperRaft(_setup.OptionsFor(Id), _storage.Restored(AppliedMark));
        _driver = new CoreDriver(Core, this);
        _driver.ProcessOutput();
    }

    /// <summary>Requests a read under a name. Returns null, or why it was refused.</summary>
    public string? Read(string name)
    {
        long read = _readNames.Count;
        _readNames.Add(read, name);
        ReadOutcome outcome = default;
        Do(core => outcome = core.Read(read));
        return outcome == ReadOutcome.Accepted ? null : $"the read was refused: {outcome}";
    }

    /// <summary>Forwards a proposal to the leader.</summary>
    public void Forward(ProposalParcel proposal) => _messages.Add(proposal);

    /// <summary>Takes the drained output, prints it, and performs or starts the requested work.</summary>
    public void ProcessReady(OutputText output, List<Parcel> network)
    {
        if (!HasReady)
        {
            output.Write("<empty Ready>");
            return;
        }

        (List<Parcel>? messages, _messages) = (_messages, []);
        (List<PeerParcel>? answers, _answers) = (_answers, []);
        (List<DurableWrite>? writes, _writes) = (_writes, []);
        (List<string>? ownAnswers, _ownAnswers) = (_ownAnswers, []);
        (List<string>? reads, _newlyAnsweredReads) = (_newlyAnsweredReads, []);
        List<LogEntry> committed = TakeCommitted();
        LogEntry[] entries = Surviving(writes);
        if (reads.Count > 0)
            output.Write(["Reads:", .. reads]);
        Section(output, "Entries:", entries);
        Section(output, "CommittedEntries:", committed);
        if (!_setup.IsAsynchronous)
        {
            Section(output, [.. messages, .. answers], []);
            Write(writes);
            foreach (LogEntry entry in committed)
                Apply(entry);
            network.AddRange(messages);
            network.AddRange(answers);
            foreach (DurableWrite write in writes)
                Complete(write);
            return;
        }

        var works = new List<IReadOnlyList<string>>();
        if (writes.Count > 0 || answers.Count > 0 || _described != Described)
            works.Add(BeginAppend(writes, entries, answers, ownAnswers));
        if (committed.Count > 0)
            works.Add(BeginApply(committed));
        Section(output, messages, works);
        network.AddRange(messages);
    }

    /// <summary>Completes the oldest request to the disk.</summary>
    public void ProcessAppendThread(OutputText output, List<Parcel> network)
    {
        if (!_appends.TryDequeue(out AppendWork? work))
        {
            output.Write("no append work to perform");
            return;
        }

        Write(work.Writes);
        output.Write(["Processing:", .. Text(work.Head, work.Writes, []), "Responses:", .. work.ResponseText]);
        network.AddRange(work.Responses);
        network.Add(new PersistedParcel(Id, work));
    }

    /// <summary>Completes the oldest request to the state machine.</summary>
    public void ProcessApplyThread(OutputText output, List<Parcel> network)
    {
        if (!_applies.TryDequeue(out ApplyWork? work))
        {
            output.Write("no apply work to perform");
            return;
        }

        output.Write("Processing:", work.Head, "Responses:", work.Response);
        network.Add(new AppliedParcel(Id, work));
    }

    /// <summary>Tells the core that a request to the disk is complete.</summary>
    public void Persisted(AppendWork work)
    {
        foreach (DurableWrite write in work.Writes)
            Complete(write);
    }

    /// <summary>Applies entries and tells the core. A configuration change takes effect when its entry is applied.</summary>
    public void Applied(ApplyWork work)
    {
        foreach (LogEntry entry in work.Entries)
            Apply(entry);
    }

    private void Apply(LogEntry entry)
    {
        if (entry.Index <= Core.AppliedIndex)
            return;
        Do(core => core.Applied(entry.Index));
        AppliedMark = new SnapshotMark(entry.Index, entry.Term, Core.Configuration);
    }

    private void Write(IReadOnlyList<DurableWrite> writes)
    {
        foreach (DurableWrite write in writes)
            _storage.Write(write);
    }

    /// <summary>Tells the core about a write. The messages that waited for it have left already: transcripts list them with the
    /// write.</summary>
    private void Complete(DurableWrite write) => Do(_ =>
    {
        _isCompleting = true;
        _driver.Complete(write);
        _isCompleting = false;
    });

    void ICoreEnvironment.Restore(SnapshotMark snapshot)
    {
        AppliedMark = snapshot;
        _committed.Clear();
    }

    void ICoreEnvironment.Observe(CoreOutput output)
    {
        foreach (ReadResult read in output.Reads)
        {
            string line = $"{_readNames[read.Read]} at {read.Index}";
            _newlyAnsweredReads.Add(line);
            _answeredReads.Add(line);
        }
    }

    void ICoreEnvironment.Send(ProtocolMessage message)
    {
        if (!_isCompleting)
            Keep(message, followsWrite: MessageText.FollowsWrite(message));
    }

    void ICoreEnvironment.Write(DurableWrite write)
    {
        NoteOwnAnswer(write);
        _writes.Add(write);
        foreach (ProtocolMessage message in write.MessagesAfter)
            Keep(message, followsWrite: _setup.IsAsynchronous || MessageText.FollowsWrite(message));
    }

    void ICoreEnvironment.Apply(IReadOnlyList<LogEntry> committed)
    {
        foreach (LogEntry entry in committed)
            _committed.Enqueue(entry);
    }

    /// <inheritdoc/>
    /// <remarks>Time passes in ticks that the transcript asks for.</remarks>
    void ICoreEnvironment.ArmTimer(Duration untilDeadline)
    {
    }

    private void Keep(ProtocolMessage message, bool followsWrite)
    {
        if (followsWrite)
            _answers.Add(new PeerParcel(message));
        else
            _messages.Add(new PeerParcel(message));
    }

    /// <summary>Adds the messages that a candidate or leader of etcd raft sends to itself after a write. This core is told about the write
    /// instead.</summary>
    private void NoteOwnAnswer(DurableWrite write)
    {
        string ends = MessageText.Ends(Id, Id);
        if (Core.Role == RaftRole.Candidate && write.ProtocolState is HardState state && state.VotedFor == Id)
            _ownAnswers.Add($"{ends} MsgVoteResp Term:{state.Term} Log:0/0");
        else if (Core.Role == RaftRole.Leader && !write.Entries.IsEmpty)
            _ownAnswers.Add($"{ends} MsgAppResp Term:{Core.Term} Log:0/{write.Entries.Last.Index}");
    }

    private bool Appliable(long sizeBefore) =>
        _committed.TryPeek(out LogEntry? next)
        && (!_setup.IsAsynchronous || next.Index <= Core.DurableIndex)
        && (sizeBefore == 0 || sizeBefore <= _setup.MaxCommittedSize - (next.Size + SizeOfBareEntry));

    private List<LogEntry> TakeCommitted()
    {
        var taken = new List<LogEntry>();
        long size = 0;
        while (Appliable(size))
        {
            taken.Add(_committed.Dequeue());
            size += taken[^1].Size + SizeOfBareEntry;
        }

        return taken;
    }

    private IReadOnlyList<string> BeginAppend(
        List<DurableWrite> writes, LogEntry[] entries, List<PeerParcel> answers, List<string> ownAnswers)
    {
        bool isChanged = _described != Described;
        _described = Described;
        string state = isChanged
            ? $"Term:{_described.Term} Log:0/0{MessageText.Commit(_described.Commit)}{VoteText(_described.VotedFor)}"
            : "Term:0 Log:0/0";
        string head = $"{Number}->AppendThread MsgStorageAppend {state}";
        List<string> local = [.. ownAnswers];
        if (Core.DurableIndex < Core.LastIndex)
            local.Add($"AppendThread->{Number} MsgStorageAppendResp Term:{Core.Term} Log:{Core.TermAt(Core.LastIndex)}/{Core.LastIndex}");
        var work = new AppendWork(head, writes, answers, local);
        _appends.Enqueue(work);
        return Text(head, entries, work.ResponseText);
    }

    private IReadOnlyList<string> BeginApply(List<LogEntry> entries)
    {
        string list = $"Entries:[{string.Join(", ", entries.Select(EntryText.Of))}]";
        var work = new ApplyWork(
            $"{Number}->ApplyThread MsgStorageApply Term:0 Log:0/0 {list}",
            $"ApplyThread->{Number} MsgStorageApplyResp Term:0 Log:0/0 {list}",
            entries);
        _applies.Enqueue(work);
        return [$"{work.Head} Responses:[", $"  {work.Response}", "]"];
    }

    private static string VoteText(NodeId vote) => vote.IsNone ? "" : $" Vote:{NodeNumber.Of(vote)}";

    private static IReadOnlyList<string> Text(string head, IReadOnlyList<DurableWrite> writes, IReadOnlyList<string> responses) =>
        Text(head, Surviving(writes), responses);

    private static IReadOnlyList<string> Text(string head, LogEntry[] entries, IReadOnlyList<string> responses)
    {
        string list = entries.Length == 0 ? "" : $" Entries:[{string.Join(", ", entries.Select(EntryText.Of))}]";
        return responses.Count == 0 ? [head + list] : [$"{head}{list} Responses:[", .. responses.Select(r => $"  {r}"), "]"];
    }

    /// <summary>Returns the entries of several writes, without those that a later write replaces.</summary>
    private static LogEntry[] Surviving(IReadOnlyList<DurableWrite> writes)
    {
        var entries = new List<LogEntry>();
        foreach (DurableWrite write in writes)
        {
            if (!write.Entries.IsEmpty)
                entries.RemoveAll(entry => entry.Index >= write.Entries.First.Index);
            entries.AddRange(write.Entries);
        }

        return [.. entries];
    }

    private static void Section(OutputText output, string heading, IReadOnlyCollection<LogEntry> entries)
    {
        if (entries.Count > 0)
            output.Write([heading, .. entries.Select(EntryText.Of)]);
    }

    private static void Section(OutputText output, IReadOnlyCollection<Parcel> messages, IReadOnlyCollection<IReadOnlyList<string>> works)
    {
        if (messages.Count + works.Count > 0)
            output.Write(["Messages:", .. messages.SelectMany(m => m.Text), .. works.SelectMany(w => w)]);
    }
}
