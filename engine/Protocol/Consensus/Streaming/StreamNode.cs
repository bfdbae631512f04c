using Aurigraph.Units;

namespace Aurigraph.Consensus.Streaming;

/// <summary>A node that sends or takes the committed stream, and where it runs.</summary>
/// <param name="Id">The node.</param>
/// <param name="Container">The number of its container, from 0.</param>
/// <param name="Machine">The number of its machine, from 0. Traffic within a machine uses no link.</param>
public sealed record StreamNode(NodeId Id, int Container, int Machine)
{
    /// <summary>Whether it is an observer below another one, which needs a validator only when that parent fails.</summary>
    public bool HasParent { get; init; }

    /// <summary>Whether it takes only headers, which are too small to count against a link.</summary>
    public bool TakesHeaders { get; init; }
}
