using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Connections;

/// <summary>An open connection of the HTTP endpoints.</summary>
internal sealed class GatedConnection(ConnectionContext connection)
{
    // A connection of gRPC has several calls at a time.
    private int _holds;

    public ConnectionContext Connection => connection;

    /// <summary>Whether the node is deciding about a transaction of this connection, so that it must stay open for the answer.</summary>
    public bool IsHeld => Volatile.Read(ref _holds) > 0;

    /// <summary>Returns the connection of a request; null if it has not passed a gate.</summary>
    public static GatedConnection? Of(HttpContext http) => http.Features.Get<LinkedListNode<GatedConnection>>()?.Value;

    /// <summary>Keeps the connection open until <see cref="Release"/>.</summary>
    public void Hold() => Interlocked.Increment(ref _holds);

    /// <summary>Ends one <see cref="Hold"/>.</summary>
    public void Release() => Interlocked.Decrement(ref _holds);
}
