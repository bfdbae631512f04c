using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Consensus;

/// <summary>Asks a leader to hand over leadership.</summary>
/// <param name="To">The next leader.</param>
internal sealed record HandOver(NodeId To) : ITraced
{
    /// <inheritdoc/>
    public ulong TraceHash => StableHash.Mix(StableHash.Empty, To.Key);
}
