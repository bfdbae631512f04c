using System.Text.Json.Nodes;
using Aurigraph.Units;

namespace Aurigraph.Node.Agreement;

/// <summary>The protocol versions of a node, for its operator.</summary>
/// <param name="Oldest">The oldest version that it still accepts from peers.</param>
/// <param name="Newest">The newest version that it speaks.</param>
/// <param name="StateVersion">The version that all nodes have promised. What a later version adds must not enter the log.</param>
/// <param name="WaitingFor">On a validator: the nodes that are away, speak an older version or know fewer validators. Otherwise
/// empty.</param>
public sealed record ProtocolStatus(int Oldest, int Newest, int StateVersion, IReadOnlyList<NodeId> WaitingFor)
{
    /// <summary>Converts the status to JSON.</summary>
    public JsonObject ToJson() => new()
    {
        ["oldest"] = Oldest,
        ["newest"] = Newest,
        ["stateVersion"] = StateVersion,
        ["waitingFor"] = new JsonArray([.. WaitingFor.Select(n => JsonValue.Create(n.ToString()))]),
    };
}
