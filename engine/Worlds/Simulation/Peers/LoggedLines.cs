using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Peers;

/// <summary>Turns what a simulated node tells its operator into events, so that it appears in the log of the run.</summary>
internal sealed class LoggedLines(NodeId node, INodeProbe probe) : IOperatorLog
{
    /// <inheritdoc/>
    public void Inform(string text) => probe.On(new LineLogged(node, text));

    /// <inheritdoc/>
    public void Warn(string text) => probe.On(new LineLogged(node, $"warning: {text}"));
}

/// <summary>A node has written a line for its operator.</summary>
/// <param name="Node">The node.</param>
/// <param name="Line">The line.</param>
public sealed record LineLogged(NodeId Node, string Line) : NodeEvent(Node)
{
    /// <inheritdoc/>
    public override string Text => Line;
}
