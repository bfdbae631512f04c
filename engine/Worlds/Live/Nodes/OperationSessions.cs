using Aurigraph.Live.Load;
using Aurigraph.Live.Load.Clients;
using Aurigraph.Live.Network;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;

namespace Aurigraph.Live.Nodes;

/// <summary>Connects a validator with the clients of its key-value store, in a scenario with <c>workload.operations</c>. An answer goes to
/// the connection on which its client asked last. It may be lost, because clients ask again. Thread-safe.</summary>
/// <param name="clients">The number of clients.</param>
internal sealed class OperationSessions(int clients) : IClientPort
{
    private readonly ClientConnection?[] _connections = new ClientConnection?[clients];

    /// <summary>Reads a request, and remembers where its answer must go.</summary>
    /// <exception cref="FormatException">The payload is not a request of one of the clients.</exception>
    public OperationRequest Read(ClientConnection connection, ReadOnlySpan<byte> payload)
    {
        OperationRequest request = OperationFrames.ReadRequest(payload, clients);
        Volatile.Write(ref _connections[request.Operation.Client], connection);
        return request;
    }

    /// <inheritdoc/>
    public void Answer(OperationAnswer answer)
    {
        // The node itself is the client that switches the ledger's version.
        int client = answer.Request.Operation.Client;
        if (client >= 0 && client < clients && OperationFrames.Write(answer) is { Length: <= OperationFrames.BytesMax } payload)
            Volatile.Read(ref _connections[client])?.Send(ClientFrames.Operated, payload);
    }
}
