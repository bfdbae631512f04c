using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>A new leader announces itself to business and slim nodes.</summary>
public sealed class LeaderAnnouncement(Term term) : NetworkMessage
{
    /// <summary>The leader's term.</summary>
    public Term Term { get; } = term;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + 8;

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(StableHash.Empty, Term.Value);
}
