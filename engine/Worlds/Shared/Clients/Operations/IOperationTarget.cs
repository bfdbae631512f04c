using Aurigraph.Node.Operations;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients.Operations;

/// <summary>A validator as clients see it.</summary>
public interface IOperationTarget
{
    /// <summary>Its name.</summary>
    NodeId Id { get; }

    /// <summary>Handles a client's request. A node that is down does not answer.</summary>
    void Operate(OperationRequest request);
}
