using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft.Durability;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft;

/// <content>Output to the caller.</content>
public sealed partial class HyperRaft
{
    // The one output object, refilled by every Drain.
    private readonly CoreOutput _output = new();

    // Messages of _term that promise something not yet durable. They leave with the next write, so one is
    // always due while this list is not empty.
    private readonly List<ProtocolMessage> _messagesAfterWrite = [];

    // Messages that may leave at the next Drain, in the order in which they were created.
    private List<ProtocolMessage> _messages = [];

    // Reasons of decisions since the last Drain.
    private List<string> _notes = [];

    /// <summary>Whether entries, a snapshot, the term, the vote or the commit of a change are not given to the disk yet.</summary>
    private bool IsWriteDue => _durability.IsDue(_term, _votedFor, _log.LastIndex);

    /// <inheritdoc/>
    public bool IsDrained => _role != RaftRole.Leader && _messages.Count + _reads.Count + _notes.Count == 0 && !IsWriteDue
        && _pendingRestore is null && _returnedCommit >= _commit;

    /// <summary>Returns everything that the caller must do after the inputs since the last call. Valid until the next call.</summary>
    public CoreOutput Drain()
    {
        if (_role == RaftRole.Leader)
        {
            AssignReadIndices();
            Replicate();
        }

        _output.MessageList.Clear();
        _output.ReadList.Clear();
        _output.NoteList.Clear();
        if (_messages.Count > 0)
            (_output.MessageList, _messages) = (_messages, _output.MessageList);
        if (_reads.Count > 0)
            (_output.ReadList, _reads) = (_reads, _output.ReadList);
        if (_notes.Count > 0)
            (_output.NoteList, _notes) = (_notes, _output.NoteList);
        if (!IsWriteDue && _messagesAfterWrite.Count > 0)
            throw InvariantBroken($"{_messagesAfterWrite[0]} waits for a write, but none is due");
        _output.Write = IsWriteDue ? TakeWrite() : null;
        _output.Restore = _pendingRestore;
        _pendingRestore = null;
        _output.CommittedList.Clear();
        for (LogIndex index = LogIndex.Max(_returnedCommit, _log.BaseIndex).Next; index <= _commit; index = index.Next)
            _output.CommittedList.Add(_log[index]);
        _returnedCommit = LogIndex.Max(_returnedCommit, _commit);
        _output.NextDeadline = NextDeadline();
        return _output;
    }

    /// <summary>Explains a decision to whoever reads the log of this member. Only for rare decisions: the text is always made.</summary>
    private void AddNote(string decision) => _notes.Add(decision);

    private DurableWrite TakeWrite()
    {
        IReadOnlyList<ProtocolMessage> after = _messagesAfterWrite.Count == 0 ? [] : _messagesAfterWrite.ToArray();
        _messagesAfterWrite.Clear();
        if (_durability.Outstanding + _otherWrites == 0)
            RestartDiskWatch();
        return _durability.Issue(new HardState(_term, _votedFor, _commit), _log, after);
    }
}
