using Aurigraph.Node.Ledger;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;

namespace Aurigraph.Simulation.Load;

/// <summary>Passes answers from one incarnation of a node to clients, until the incarnation ends.</summary>
internal sealed class ClientGate(Func<IClientPort?> clients) : IClientPort
{
    /// <summary>Whether answers are dropped.</summary>
    public bool IsCut { get; set; }

    /// <inheritdoc/>
    public void Answer(OperationAnswer answer)
    {
        // No client waits for the switch of the ledger's version.
        if (!IsCut && answer.Request.Operation != LedgerSwitch.Operation)
            clients()?.Answer(answer);
    }
}
