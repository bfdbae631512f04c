using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A validator applied a change of members and follows it from now on.</summary>
/// <param name="Node">The node.</param>
/// <param name="Index">The entry that holds the change.</param>
/// <param name="Configuration">The members.</param>
public sealed record ConfigurationAdopted(NodeId Node, LogIndex Index, MemberConfiguration Configuration)
    : NodeEvent(Node), IStoredEvent<ConfigurationAdopted>
{
    /// <inheritdoc/>
    public static byte Number => 25;

    /// <inheritdoc/>
    public override string Text => $"adopts the members of entry {Index}: {Configuration}";

    /// <inheritdoc/>
    public static ConfigurationAdopted Read(NodeId node, ref EventReader fields) => new(node, fields.Index(), fields.Configuration());

    /// <inheritdoc/>
    public void Write(EventWriter fields) => fields.Long(Index.Value).Configuration(Configuration);
}
