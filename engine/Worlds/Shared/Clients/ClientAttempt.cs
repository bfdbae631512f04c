using Aurigraph.Node.Batches;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients;

/// <summary>One submission whose clients wait for its answers. It travels with the group as its
/// <see cref="TransactionGroup.Submitter"/>.</summary>
/// <param name="addressed">The node to which the clients belong. A gateway may send the group to another.</param>
/// <param name="group">The transactions, with the due times of their first attempt.</param>
internal sealed class ClientAttempt(NodeId addressed, TransactionGroup group)
{
    public NodeId Addressed => addressed;

    public TransactionGroup Group => group;

    /// <summary>The transactions that the node may still answer.</summary>
    public int Open { get; set; } = group.Count;

    /// <summary>The transactions that will get no answer, which their clients learn only from their timeout.</summary>
    public int Lost { get; set; }

    /// <summary>Whether answers no longer reach the clients, because they have timed out or their connection was closed.</summary>
    public bool IsOver { get; set; }

    /// <summary>Its place among the <see cref="OpenAttempts"/>.</summary>
    public LinkedListNode<ClientAttempt>? Place { get; set; }
}
