using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>The leader's answer to a <see cref="CommitQuery"/>.</summary>
public sealed class CommitReport(VirtualTime askedAt, LogIndex commit, bool anotherServes) : NetworkMessage
{
    /// <summary>The <see cref="CommitQuery.AskedAt"/> of the query.</summary>
    public VirtualTime AskedAt { get; } = askedAt;

    /// <summary>The leader's commit index.</summary>
    public LogIndex Commit { get; } = commit;

    /// <summary>Whether another node than the receiver admits transactions and keeps up with the log.</summary>
    public bool AnotherServes { get; } = anotherServes;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + 17;

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(StableHash.Mix(StableHash.Empty, AskedAt.Nanoseconds), Commit.Value);
}
