using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;

namespace Aurigraph.Simulation.Load.Operations;

/// <summary>Passes answers from one incarnation of a node to clients, until the incarnation ends.</summary>
internal sealed class ClientGate(Func<IClientPort?> clients) : IClientPort
{
    /// <summary>Whether answers are dropped.</summary>
    public bool IsCut { get; set; }

    /// <inheritdoc/>
    public void Answer(OperationAnswer answer)
    {
        if (!IsCut)
            clients()?.Answer(answer);
    }
}
