using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>An observer refuses or ends a subscription to the committed stream, because it no longer has the entries that its child needs.
/// A validator does so to an archive, so that it first asks the other validators for entries that this one lacks.</summary>
public sealed class StreamRefused(Term term, NodeId leader) : NetworkMessage
{
    /// <summary>The validator's term.</summary>
    public Term Term { get; } = term;

    /// <summary>The current leader.</summary>
    public NodeId Leader { get; } = leader;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + 12;

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(StableHash.Empty, Term.Value);
}
