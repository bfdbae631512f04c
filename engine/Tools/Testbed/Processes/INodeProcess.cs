using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Processes;

/// <summary>Controls the nodes of one process of a live run. The process may end and start again. Disposing kills it.</summary>
public interface INodeProcess : IAsyncDisposable
{
    /// <summary>The nodes that belong to the process.</summary>
    IReadOnlyList<NodeId> Nodes { get; }

    /// <summary>Whether a node runs, or is being started.</summary>
    bool IsUp(NodeId node);

    /// <summary>Starts a node from its durable data, and the process if that does not run.</summary>
    /// <returns>True when the node is up; false if it was killed before.</returns>
    /// <exception cref="LiveRunException">The node did not start.</exception>
    Task<bool> StartAsync(NodeId node, CancellationToken cancellation);

    /// <summary>Gives a node an order. It has no effect if the node is down.</summary>
    void Send(NodeId node, NodeOrder order);

    /// <summary>Holds up those of the nodes that run. They can still be killed, and then start without the pause.</summary>
    /// <returns>Ends the pause. A node continues when no other pause is left.</returns>
    Action Pause(IReadOnlyList<NodeId> nodes);

    /// <summary>Kills nodes in the middle of their work, and returns when they have ended.</summary>
    Task KillAsync(IReadOnlyList<NodeId> nodes);

    /// <summary>Stops all nodes in an orderly way, and returns when they have ended.</summary>
    /// <exception cref="LiveRunException">They did not end in time, and were killed.</exception>
    Task StopAsync();

    /// <summary>Says why a node has ended that nobody killed.</summary>
    LiveRunException WhyEnded(NodeId node);
}
