using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A validator takes part with this disk generation. Raised before what its disk holds, and not for generation 0.</summary>
/// <param name="Node">The node.</param>
/// <param name="DiskGeneration">The generation.</param>
public sealed record DiskGenerationBegan(NodeId Node, long DiskGeneration) : NodeEvent(Node), IStoredEvent<DiskGenerationBegan>
{
    /// <inheritdoc/>
    public static byte Number => 26;

    /// <inheritdoc/>
    public override string Text => $"takes part with disk generation {DiskGeneration:x}";

    /// <inheritdoc/>
    public static DiskGenerationBegan Read(NodeId node, ref EventReader fields) => new(node, fields.Long());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Long(DiskGeneration);
}
