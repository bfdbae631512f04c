using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>Tells a validator which validators founded the cluster.</summary>
public sealed class FoundingNotice(long diskGeneration, IReadOnlyList<Founder> founders) : NetworkMessage
{
    private const int FounderSize = 12;

    /// <summary>The sender's disk generation.</summary>
    public long DiskGeneration { get; } = diskGeneration;

    /// <summary>The founders, with their disk generations.</summary>
    public IReadOnlyList<Founder> Founders { get; } = founders;

    /// <inheritdoc/>
    public override long WireSize => WireFormat.Frame + 12 + (FounderSize * Founders.Count);

    /// <inheritdoc/>
    public override ulong TraceHash
    {
        get
        {
            ulong hash = StableHash.Mix(StableHash.Mix(StableHash.Empty, DiskGeneration), Founders.Count);
            foreach (Founder founder in Founders)
                hash = StableHash.Mix(StableHash.Mix(hash, founder.Node.Key), founder.DiskGeneration);
            return hash;
        }
    }
}
