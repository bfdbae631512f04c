using Aurigraph.Node.Operations;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Load.Operations;

/// <summary>A validator as clients see it.</summary>
internal interface IOperationTarget
{
    NodeId Id { get; }

    /// <summary>Handles a client's request. A node that is down does not answer.</summary>
    void Operate(OperationRequest request);
}
