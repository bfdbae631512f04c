namespace Aurigraph.Measurement;

/// <summary>What a <see cref="ResourcePlace"/> is.</summary>
internal enum PlaceKind
{
    /// <summary>A link, the only gateway, or a real machine. Its ID is a description.</summary>
    Other,
    Node,

    /// <summary>A node, in its role as the leader.</summary>
    Leader,
    Container,
    Host,
}
