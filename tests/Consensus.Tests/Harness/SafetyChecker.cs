using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft;
using Aurigraph.Consensus.Raft.Messages;
using Aurigraph.Consensus.Reads;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Tests.Harness;

/// <summary>Checks after every step of a cluster the properties of figure 3 of the Raft paper, and those of durability, membership changes,
/// snapshots and reads. Unlike a member, it sees all disks.</summary>
internal sealed class SafetyChecker(IReadOnlyList<Machine> machines)
{
    private readonly Dictionary<Term, NodeId> _leaders = [];
    private readonly Dictionary<(LogIndex Index, Term Term), (LogEntry Entry, Term PreviousTerm)> _entries = [];
    private readonly Dictionary<(NodeId Voter, Term Term), NodeId> _votes = [];
    private readonly List<(LogEntry Entry, Term CommitTerm)> _committed = [];
    private readonly Dictionary<NodeId, LogIndex> _commits = [];
    private readonly Dictionary<NodeId, LogIndex> _written = [];
    private readonly List<(int Reader, int Committed)> _asked = [];

    public int Committed => _committed.Count;

    public int Elections => _leaders.Count;

    public int Truncations { get; private set; }

    /// <summary>Number of snapshots that replaced a log.</summary>
    public int Restores { get; private set; }

    /// <summary>Number of answered reads.</summary>
    public int Answers { get; private set; }

    /// <summary>Number of committed membership changes.</summary>
    public int Changes => _committed.Count(c => c.Entry.Payload is ConfigurationChange);

    public sealed record Snapshot(Term Term, RaftRole Role, LogIndex Commit);

    public Snapshot Before(Machine machine) =>
        new(machine.Core.Term, machine.Core.Role, machine.Core.CommitIndex);

    public void Crashed(Machine machine) => _commits.Remove(machine.Id);

    /// <summary>A restarted member does not commit compacted entries again.</summary>
    public void Restarted(Machine machine)
    {
        _commits[machine.Id] = machine.Core.FirstIndex.Previous;
        _written[machine.Id] = machine.Core.LastIndex;
    }

    public void After(Machine machine, Snapshot before, CoreOutput output)
    {
        HyperRaft core = machine.Core;
        // These checks run after every input, so their messages are only built when they fail.
        if (core.Term < before.Term)
            Assert.Fail($"A term decreased: {core} after {before}.");
        if (core.CommitIndex < before.Commit)
            Assert.Fail($"A commit index decreased: {core} after {before}.");
        CheckDurable(machine);
        if (output.Write is { } write)
            CheckWrite(machine, before, write);
        if (core.Role == RaftRole.Leader)
            CheckLeader(core, isNew: before.Role != RaftRole.Leader || before.Term != core.Term);
        CheckCommits(machine);
    }

    /// <summary>Registers a read, which must see every entry acknowledged so far.</summary>
    /// <returns>The ID of the read.</returns>
    public long Asked(int reader)
    {
        _asked.Add((reader, _committed.Count));
        return _asked.Count - 1;
    }

    /// <summary>Linearizable reads: an answer includes every entry that was committed when the read was requested.</summary>
    public void Answered(Machine machine, IReadOnlyList<ReadResult> reads)
    {
        foreach ((long read, LogIndex index) in reads)
        {
            Answers++;
            (int reader, int committed) = _asked[(int)read];
            Assert.True(reader == machine.Id.Number, $"An answer went to the wrong member: read {read} of {reader} to {machine.Core}.");
            Assert.True(index.Value >= committed,
                $"A read is stale: {committed} was committed before read {read}, which saw {index} at {machine.Core}.");
        }
    }

    /// <summary>Returns the entries that a snapshot covers, after checking that they are the committed ones.</summary>
    public IReadOnlyList<LogEntry> StateAt(SnapshotMark snapshot)
    {
        Restores++;
        Assert.True(snapshot.Index.Value <= _committed.Count, $"{snapshot} goes beyond the last committed entry, {_committed.Count}.");
        Assert.True(_committed[(int)snapshot.Index.Value - 1].Entry.Term == snapshot.Term,
            $"{snapshot} does not end in the entry committed there.");
        LogEntry[] state = [.. _committed.Take((int)snapshot.Index.Value).Select(c => c.Entry)];
        MemberConfiguration configuration = machines[0].Options.Configuration;
        foreach (ConfigurationChange change in state.Select(e => e.Payload).OfType<ConfigurationChange>())
            configuration = ConfigurationChanger.Apply(configuration, change).Configuration;
        Assert.True(snapshot.Configuration.TraceHash == configuration.TraceHash,
            $"{snapshot} has the configuration {snapshot.Configuration} instead of {configuration}.");
        return state;
    }

    private static void CheckDurable(Machine machine)
    {
        HyperRaft core = machine.Core;
        for (LogIndex index = core.DurableIndex; index >= core.FirstIndex && index > core.DurableIndex - 8; index = index.Previous)
        {
            if (!machine.Disk.Holds(core.Entry(index)))
                Assert.Fail($"An entry counts as durable but is not on disk: {core.Entry(index)} of {core}.");
        }
    }

    /// <summary>Votes, confirmations and appends are sent only after the state they depend on is durable.</summary>
    public void Sent(ProtocolMessage message)
    {
        SimulatedDisk disk = machines[message.From.Number - 1].Disk;
        switch (message)
        {
            case VoteResponse { Granted: true }:
                Assert.True(disk.HardState.Term == message.Term && disk.HardState.VotedFor == message.To,
                    $"A vote was sent before it was durable: {message}.");
                break;
            case AppendResponse { Success: true } response:
                Assert.True(disk.LastIndex >= response.Index,
                    $"Entries were confirmed before they were durable: {message}, but the disk ends at {disk.LastIndex}.");
                break;
            case AppendRequest:
                Assert.True(disk.HardState.Term >= message.Term, $"A leader sent entries before its own vote was durable: {message}.");
                break;
        }
    }

    /// <summary>A vote counts once it is durable. Nobody counted a vote that a crash erased.</summary>
    public void Persisted(Machine machine)
    {
        (Term term, NodeId candidate, LogIndex _) = machine.Disk.HardState;
        if (candidate.IsNone)
            return;
        NodeId voter = machine.Id;
        if (_votes.TryGetValue((voter, term), out NodeId earlier))
            Assert.True(earlier == candidate, $"{voter} voted twice in term {term}: for {earlier}, then for {candidate}.");
        _votes[(voter, term)] = candidate;
    }

    /// <summary>Log Matching in its inductive form: entries with the same term and index are equal and follow an entry of the same term.
    /// Also Leader Append-Only.</summary>
    private void CheckWrite(Machine machine, Snapshot before, DurableWrite write)
    {
        HyperRaft core = machine.Core;
        EntrySlice entries = write.Entries;
        if (write.Snapshot is { } snapshot)
            _written[machine.Id] = snapshot.Index;
        if (entries.IsEmpty)
            return;
        bool isTruncating = entries.First.Index <= _written.GetValueOrDefault(machine.Id);
        _written[machine.Id] = entries.Last.Index;
        if (isTruncating)
        {
            Truncations++;
            Assert.False(core.Role == RaftRole.Leader && before.Role == RaftRole.Leader && core.Term == before.Term,
                $"A leader overwrote its log: {core}.");
        }

        foreach (LogEntry entry in entries)
        {
            if (entry.Index < core.FirstIndex)
                continue;
            Term previousTerm = core.TermAt(entry.Index.Previous);
            (LogEntry, Term) known = _entries.GetValueOrDefault((entry.Index, entry.Term), (entry, previousTerm));
            Assert.True(ReferenceEquals(known.Item1, entry) && known.Item2 == previousTerm,
                $"Logs with entry {entry} differ before it: {core}.");
            _entries[(entry.Index, entry.Term)] = known;
        }
    }

    /// <summary>Election Safety and Leader Completeness.</summary>
    private void CheckLeader(HyperRaft core, bool isNew)
    {
        if (!isNew)
            return;
        Assert.True(_leaders.TryAdd(core.Term, core.Leader),
            $"Term {core.Term} has two leaders: {_leaders.GetValueOrDefault(core.Term)}, then {core}.");
        foreach ((LogEntry? entry, Term commitTerm) in _committed)
        {
            bool isHeld = entry.Index < core.FirstIndex
                || (core.LastIndex >= entry.Index && ReferenceEquals(core.Entry(entry.Index), entry));
            Assert.True(commitTerm >= core.Term || isHeld, $"A leader lacks an entry committed in an earlier term: {entry} in {core}.");
        }
    }

    /// <summary>State Machine Safety. Also checks that a quorum of the leader's configuration has committed entries on disk.</summary>
    private void CheckCommits(Machine machine)
    {
        HyperRaft core = machine.Core;
        for (LogIndex index = _commits.GetValueOrDefault(machine.Id).Next; index <= core.CommitIndex; index = index.Next)
        {
            if (index < core.FirstIndex)
            {
                Assert.True(index.Value <= _committed.Count, $"An uncommitted entry was compacted: {index} at {core}.");
                continue;
            }

            LogEntry entry = core.Entry(index);
            if (index.Value <= _committed.Count)
            {
                LogEntry committed = _committed[(int)index.Value - 1].Entry;
                Assert.True(ReferenceEquals(committed, entry),
                    $"Two entries are committed at {index}: {committed}, and {entry} at {core}.");
                continue;
            }

            MemberConfiguration configuration = core.Configuration;
            Assert.True(
                configuration.IsQuorum(Holders(configuration.Voters, entry), Holders(configuration.VotersOutgoing, entry)),
                $"A committed entry is durable on a quorum: {entry} is not, with {configuration}, {core}.");
            _committed.Add((entry, core.Term));
        }

        _commits[machine.Id] = core.CommitIndex;
    }

    private int Holders(IReadOnlyList<NodeId> voters, LogEntry entry) =>
        voters.Count(voter => machines[voter.Number - 1].Disk.Holds(entry));
}
