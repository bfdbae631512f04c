using Aurigraph.Units;

namespace Aurigraph.Node.Membership;

/// <summary>The disk generation of a node. It begins with an empty disk and ends when that disk is lost. The next one knows nothing of the
/// votes and confirmations of the last one.</summary>
/// <param name="Number">Identifies the disk generation among those of the node. Drawn at random when the disk was empty, and durable before
/// the node sends anything. 0 when the cluster was founded before the run.</param>
/// <param name="Founders">The founders of the cluster, ordered by ID; empty when all had disk generation 0. Null while this node does not
/// know them.</param>
/// <param name="StartedAt">The time at which the disk generation began. Its incarnation numbers are higher than this, so that they never
/// repeat those of a lost disk.</param>
public sealed record DiskGeneration(long Number, IReadOnlyList<Founder>? Founders, long StartedAt = 0)
{
    /// <summary>The disk generation of a node whose cluster was founded before the run.</summary>
    public static DiskGeneration Preset { get; } = new(0, []);

    /// <summary>Whether this node knows the founders of the cluster.</summary>
    public bool IsFounded => Founders is not null;

    /// <summary>The disk generation of a founder; 0 when all had disk generation 0, and for a node that is not a founder.</summary>
    public long NumberOf(NodeId node)
    {
        foreach (Founder founder in Founders ?? [])
        {
            if (founder.Node == node)
                return founder.DiskGeneration;
        }
        return 0;
    }
}
