using Aurigraph.Units;

namespace Aurigraph.Consensus.Log;

/// <summary>One entry of the replicated log (Raft paper, figure 2: "each entry contains command for state machine, and term when
/// entry was received by leader").</summary>
/// <remarks>Immutable, so the leader and followers in one process share the object.</remarks>
public sealed class LogEntry
{
    /// <summary>Creates an entry.</summary>
    public LogEntry(Term term, LogIndex index, EntryPayload? payload)
    {
        Term = term;
        Index = index;
        Payload = payload;
    }

    /// <summary>The term in which a leader created the entry.</summary>
    public Term Term { get; }

    /// <summary>The position in the log, from 1.</summary>
    public LogIndex Index { get; }

    /// <summary>What the entry orders. Null for the entry that a new leader appends to commit
    /// earlier ones (Raft paper, section 8).</summary>
    public EntryPayload? Payload { get; }

    /// <summary>The payload's <see cref="EntryPayload.Size"/>; 0 without a payload.</summary>
    public long Size => Payload?.Size ?? 0;

    /// <summary>The payload's <see cref="EntryPayload.QuotaSize"/>; 0 without a payload.</summary>
    public long QuotaSize => Payload?.QuotaSize ?? 0;

    /// <summary>A fingerprint of term, index and payload.</summary>
    public ulong TraceHash =>
        StableHash.Mix(StableHash.Mix(StableHash.Mix(StableHash.Empty, Term.Value), Index.Value), Payload?.TraceHash ?? 0);

    /// <summary>Log stores keep this with the entry, to detect corruption after a restart.</summary>
    public ulong Checksum => TraceHash;

    /// <inheritdoc/>
    public override string ToString() => $"{Term}/{Index}";
}
