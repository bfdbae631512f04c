using Aurigraph.Node.Operations;

namespace Aurigraph.Node.Ports;

/// <summary>Discards answers, for runs without clients of the key-value store.</summary>
public sealed class NoClients : IClientPort
{
    private NoClients()
    {
    }

    /// <summary>The only instance.</summary>
    public static NoClients Instance { get; } = new();

    /// <inheritdoc/>
    public void Answer(OperationAnswer answer)
    {
    }
}
