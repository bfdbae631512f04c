using Aurigraph.Units;

namespace Aurigraph.Measurement;

/// <summary>The owner of a resource.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Id">Its ID in the scenario.</param>
internal sealed record ResourcePlace(PlaceKind Kind, string Id)
{
    private const string LeaderPrefix = "leader ", HostPrefix = "host ";

    /// <summary>What reports and <see cref="Bottleneck.Where"/> call it.</summary>
    public string Text => Kind switch
    {
        PlaceKind.Leader => LeaderPrefix + Id,
        PlaceKind.Host => HostPrefix + Id,
        _ => Id,
    };

    /// <summary>The node; none for other places.</summary>
    public NodeId Node => Kind is PlaceKind.Node or PlaceKind.Leader && NodeId.TryParse(Id, out NodeId node) ? node : NodeId.None;

    public static ResourcePlace OfNode(NodeId node, bool leads = false) => new(leads ? PlaceKind.Leader : PlaceKind.Node, node.ToString());

    public static ResourcePlace OfContainer(string id) => new(PlaceKind.Container, id);

    public static ResourcePlace OfHost(string id) => new(PlaceKind.Host, id);

    /// <summary>Reads a <see cref="Text"/>, for results that were stored or that a user's code has made.</summary>
    public static ResourcePlace Parse(string text) => text switch
    {
        _ when text.StartsWith(LeaderPrefix, StringComparison.Ordinal) => new(PlaceKind.Leader, text[LeaderPrefix.Length..]),
        _ when text.StartsWith(HostPrefix, StringComparison.Ordinal) => OfHost(text[HostPrefix.Length..]),
        _ when NodeId.TryParse(text, out NodeId node) => OfNode(node),
        _ => new(text.Contains(' ', StringComparison.Ordinal) ? PlaceKind.Other : PlaceKind.Container, text),
    };

    /// <summary>Whether it is a container, its host or one of its nodes.</summary>
    public bool IsAt(string container, string? host, IEnumerable<NodeId> nodes) => Kind switch
    {
        PlaceKind.Container => string.Equals(Id, container, StringComparison.Ordinal),
        PlaceKind.Host => string.Equals(Id, host, StringComparison.Ordinal),
        _ => nodes.Contains(Node),
    };
}
