using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Reads;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Consensus;

/// <summary>What the caller must do after a <see cref="IOrderingCore.Drain"/>.</summary>
/// <remarks>The object and its lists are reused: they are valid until the next drain. The messages, entries and the write in them are
/// immutable and may be kept. The core accepts inputs while the output is being processed.</remarks>
public sealed class CoreOutput
{
    [field: KeptAtRest]
    internal List<ProtocolMessage> MessageList { get; set; } = [];

    internal List<LogEntry> CommittedList { get; } = [];

    internal List<ReadResult> ReadList { get; set; } = [];

    internal List<string> NoteList { get; set; } = [];

    /// <summary>Messages to send now, even while a write is under way. Keep their order per receiver.</summary>
    public IReadOnlyList<ProtocolMessage> Messages => MessageList;

    /// <summary>What to make durable, after all writes of earlier outputs. Null if there is nothing to write.</summary>
    public DurableWrite? Write { get; internal set; }

    /// <summary>A snapshot that replaces the state machine's state before any of <see cref="Committed"/> is applied; null if there is none.
    /// It must be durable before <see cref="Write"/> is reported as durable.</summary>
    public SnapshotMark? Restore { get; internal set; }

    /// <summary>Reads to answer once the state machine has applied the index given with each.</summary>
    public IReadOnlyList<ReadResult> Reads => ReadList;

    /// <summary>Decisions that show nowhere else, with their reasons: why a vote was refused, why a leader stepped down.</summary>
    public IReadOnlyList<string> Notes => NoteList;

    /// <summary>Newly committed entries to apply in this order; each entry is returned once. On a member with a slow disk, an entry may be
    /// committed before this disk holds it.</summary>
    public IReadOnlyList<LogEntry> Committed => CommittedList;

    /// <summary>The longest time from now until the next <see cref="IOrderingCore.Advance"/>. Calling earlier is harmless, so a timer that
    /// is already set for an earlier time can stay and be set again when it fires.</summary>
    public Duration NextDeadline { get; internal set; }
}
