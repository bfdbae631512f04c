using System.Net;
using Aurigraph.Live.Network;
using Aurigraph.Node.Operations;
using Aurigraph.Units;
using Aurigraph.Worlds.Clients.Operations;

namespace Aurigraph.Live.Load.Clients;

/// <summary>The connection of the key-value store's clients to one validator. Requests are lost while there is none, and clients ask
/// again after their own time-outs.</summary>
/// <param name="id">The validator.</param>
/// <param name="address">Its port for peers and drivers.</param>
/// <param name="options">How to connect.</param>
/// <param name="clients">The number of clients.</param>
/// <param name="answered">Gets each answer, on a thread of the connection.</param>
internal sealed class ValidatorLink(NodeId id, EndPoint address, ClientOptions options, int clients, Action<OperationAnswer> answered)
    : IOperationTarget, IClientArrivals
{
    private static readonly TimeSpan RetryAfter = TimeSpan.FromMilliseconds(100);

    private volatile ClientConnection? _connection;

    /// <inheritdoc/>
    public NodeId Id => id;

    /// <summary>Connects, and connects again whenever the connection ends, until it is cancelled.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                using ClientConnection connection =
                    await ClientConnection.ConnectAsync(address, id, options, this, stop).ConfigureAwait(false);
                await connection.Completion.WaitAsync(stop).ConfigureAwait(false);
            }
            catch (Exception ended) when (ended is ConnectionException or OperationCanceledException)
            {
                // The validator is down, or the run is over. The history shows the operations that failed meanwhile.
            }
            await Task.Delay(RetryAfter, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <inheritdoc/>
    public void Operate(OperationRequest request) => _connection?.Send(ClientFrames.Operate, OperationFrames.Write(request));

    /// <inheritdoc/>
    public void Opened(ClientConnection connection) => _connection = connection;

    /// <inheritdoc/>
    public void Arrived(ClientConnection connection, in ClientFrame frame)
    {
        answered(OperationFrames.ReadAnswer(frame.Payload.Span, id, clients));
        frame.Delivered();
    }

    /// <inheritdoc/>
    public void Drained(ClientConnection connection)
    {
    }

    /// <inheritdoc/>
    public void Closed(ClientConnection connection, string? why) => _connection = null;
}
