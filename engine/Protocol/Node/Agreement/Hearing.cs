namespace Aurigraph.Node.Agreement;

/// <summary>What a node does with a message of a peer, given what it knows of the peer's history.</summary>
internal enum Hearing
{
    /// <summary>The message goes to the node.</summary>
    Pass,

    /// <summary>The message waits until the histories are compared.</summary>
    Hold,

    /// <summary>The message is lost.</summary>
    Drop,
}
