using System.Net.Sockets;
using Aurigraph.Live.Network;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Connections;

/// <summary>Limits the number of open connections. When one more arrives, the one that has been silent for longest is closed, so that an
/// orchestrator always gets through. Connections whose transaction is at the node are never closed; if there are no others, the new one
/// is. Closed connections are counted.</summary>
/// <param name="bound">Maximum number of connections.</param>
/// <param name="descriptors">File descriptors that connections must leave free.</param>
/// <param name="refusals">Counts closed connections.</param>
internal sealed class ConnectionGate(int bound, DescriptorReserve descriptors, EndpointRefusals refusals)
{
    private readonly Lock _gate = new();

    /// <summary>Open connections, from the longest silent one to the latest active one.</summary>
    private readonly LinkedList<GatedConnection> _open = new();

    /// <summary>Connection middleware that enforces the limit.</summary>
    public ConnectionDelegate Before(ConnectionDelegate next) => async connection =>
    {
        var entry = new LinkedListNode<GatedConnection>(new GatedConnection(connection));
        if (!TryEnter(entry))
            return; // The server then closes the connection.
        connection.Features.Set(entry);
        try
        {
            await next(connection).ConfigureAwait(false);
        }
        finally
        {
            lock (_gate)
                entry.List?.Remove(entry);
        }
    };

    /// <summary>Request middleware that notes activity.</summary>
    public RequestDelegate Before(RequestDelegate next) => http =>
    {
        NoteActivity(http);
        return next(http);
    };

    /// <summary>Makes the connection of a request the latest active one.</summary>
    public void NoteActivity(HttpContext http)
    {
        if (http.Features.Get<LinkedListNode<GatedConnection>>() is { } entry)
        {
            lock (_gate)
            {
                if (entry.List is not null)
                {
                    _open.Remove(entry);
                    _open.AddLast(entry);
                }
            }
        }
    }

    private bool TryEnter(LinkedListNode<GatedConnection> entry)
    {
        Socket? socket = entry.Value.Connection.Features.Get<IConnectionSocketFeature>()?.Socket;
        bool isScarce = socket is not null && descriptors.IsUsedBy(socket);
        GatedConnection? silent = null;
        lock (_gate)
        {
            if (_open.Count >= bound || (isScarce && _open.Count > 0))
            {
                refusals.Add(RefusalKind.TooMany);
                silent = _open.FirstOrDefault(c => !c.IsHeld);
                if (silent is null)
                    return false;
                _open.Remove(silent);
            }
            _open.AddLast(entry);
        }
        silent?.Connection.Abort();
        return true;
    }
}
