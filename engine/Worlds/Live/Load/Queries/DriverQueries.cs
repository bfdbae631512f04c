using System.Net;
using Aurigraph.Live.Network;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Load.Queries;

/// <summary>Sends <see cref="QueryFrames"/> on a connection of their own, so that they do not wait behind submissions.</summary>
/// <param name="node">The node.</param>
/// <param name="address">Its port for peers and drivers.</param>
/// <param name="options">How to connect.</param>
internal sealed class DriverQueries(NodeId node, EndPoint address, ClientOptions options) : IQueryChannel, IClientArrivals
{
    private static readonly TimeSpan RetryAfter = TimeSpan.FromMilliseconds(100);

    private readonly Lock _gate = new();
    private readonly Dictionary<long, TaskCompletionSource<LogIndex?>> _open = [];
    private readonly CancellationTokenSource _stop = new();
    private Task _reconnecting = Task.CompletedTask;
    private ClientConnection? _connection;
    private long _sent;

    /// <inheritdoc/>
    public async Task ConnectAsync(CancellationToken cancellation)
    {
        ClientConnection first = await ClientConnection.ConnectAsync(address, node, options, this, cancellation).ConfigureAwait(false);
        _reconnecting = StayConnectedAsync(first, _stop.Token);
    }

    /// <inheritdoc/>
    public Task<LogIndex?> AskAsync(long[] accounts)
    {
        var answer = new TaskCompletionSource<LogIndex?>();
        ClientConnection? connection;
        long number;
        lock (_gate)
        {
            (connection, number) = (_connection, ++_sent);
            _open.Add(number, answer);
        }
        if (connection?.Send(QueryFrames.Query, QueryFrames.WriteQuery(number, accounts)) != SendResult.Accepted)
            End(number, applied: null);
        return answer.Task;
    }

    /// <inheritdoc/>
    public void Opened(ClientConnection connection)
    {
        lock (_gate)
            _connection = connection;
    }

    /// <inheritdoc/>
    public void Arrived(ClientConnection connection, in ClientFrame frame)
    {
        (long number, LogIndex? applied) = QueryFrames.ReadBalances(frame.Payload.Span);
        frame.Delivered();
        End(number, applied);
    }

    /// <inheritdoc/>
    public void Drained(ClientConnection connection)
    {
    }

    /// <inheritdoc/>
    public void Closed(ClientConnection connection, string? why)
    {
        long[] lost;
        lock (_gate)
            (_connection, lost) = (null, [.. _open.Keys]);
        foreach (long number in lost)
            End(number, applied: null);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _reconnecting.ConfigureAwait(false);
        _stop.Dispose();
    }

    private void End(long number, LogIndex? applied)
    {
        TaskCompletionSource<LogIndex?>? answer;
        lock (_gate)
            _open.Remove(number, out answer);
        answer?.SetResult(applied);
    }

    private async Task StayConnectedAsync(ClientConnection? first, CancellationToken stop)
    {
        for (; !stop.IsCancellationRequested; first = null)
        {
            try
            {
                using ClientConnection connection =
                    first ?? await ClientConnection.ConnectAsync(address, node, options, this, stop).ConfigureAwait(false);
                await connection.Completion.WaitAsync(stop).ConfigureAwait(false);
            }
            catch (Exception ended) when (ended is ConnectionException or OperationCanceledException)
            {
                // The node is down, or the run is over. Queries count as refused meanwhile.
            }
            await Task.Delay(RetryAfter, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
