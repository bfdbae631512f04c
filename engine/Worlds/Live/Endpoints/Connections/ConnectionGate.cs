using System.Net.Sockets;
using Aurigraph.Live.Network;
using Aurigraph.Worlds.Intake;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace Aurigraph.Live.Endpoints.Connections;

/// <summary>Keeps the open connections within their limits, by closing some. A new connection is let in whenever another can go, so that an
/// orchestrator always gets through. Closed connections are counted. Thread-safe.</summary>
/// <param name="settings">Has the maximum number of connections, and the clock.</param>
/// <param name="memory">The memory of all connections.</param>
/// <param name="descriptors">File descriptors that connections must leave free.</param>
/// <param name="refusals">Counts closed connections.</param>
internal sealed class ConnectionGate(
    EndpointSettings settings, ConnectionMemory memory, DescriptorReserve descriptors, EndpointRefusals refusals)
{
    /// <summary>A search for slow readers visits all connections, and many requests may ask for one at once.</summary>
    private static readonly TimeSpan SearchPause = TimeSpan.FromMilliseconds(20);

    /// <summary>How long a connection has to end in good order before it is reset or given up.</summary>
    private static readonly TimeSpan Notice = TimeSpan.FromSeconds(3);

    private readonly Lock _gate = new();
    private readonly HashSet<GatedConnection> _open = [];

    /// <summary>The connections that were closed here and have not ended yet. Their memory is about to be free, so it is no reason to
    /// close more.</summary>
    private readonly HashSet<GatedConnection> _leaving = [];
    private long? _searchedAt;

    public ConnectionMemory Memory => memory;

    public TimeProvider Clock => settings.Clock;

    /// <summary>Shares the limit on gRPC calls among the connections.</summary>
    public FairShare Calls { get; } = new();

    /// <summary>Shares the memory of streams among the connections.</summary>
    public FairShare Streams { get; } = new();

    /// <summary>Connection middleware that enforces the limits.</summary>
    public ConnectionDelegate Before(ConnectionDelegate next, ConnectionCosts costs) => async connection =>
    {
        GatedConnection entry = new(connection, this, costs);
        if (!TryEnter(entry, connection.Features.Get<IConnectionSocketFeature>()?.Socket))
            return; // The server then closes the connection.
        try
        {
            entry.Begin();
            await UntilEndedAsync(next(connection), connection.ConnectionClosed).ConfigureAwait(false);
        }
        finally
        {
            entry.End();
            Forget(entry);
        }
    };

    /// <summary>Counts bytes, or gives them back if the number is negative. While there are too many, the connections go whose memory is
    /// of the least use.</summary>
    public void Add(long bytes)
    {
        memory.Add(bytes);
        if (bytes > 0)
            MakeRoom();
    }

    /// <summary>Closes the connections whose clients do not keep their <see cref="ReplyPace"/>, because a request lacks memory.</summary>
    /// <param name="asking">The connection of that request, which stays open; null to spare none.</param>
    public void CloseSlowReaders(GatedConnection? asking)
    {
        lock (_gate)
        {
            if (_searchedAt is { } last && Clock.GetElapsedTime(last) < SearchPause)
                return;
            _searchedAt = Clock.GetTimestamp();
            CloseAll(connection => connection != asking && connection.ReadsSlowly);
        }
    }

    /// <summary>Call it once a second. It ends the connections whose clients have been silent beyond the time limit. The server misses
    /// those that read the socket but never let a reply of gRPC go on.</summary>
    public void OnSecond()
    {
        GatedConnection[] open;
        lock (_gate)
        {
            CloseAll(connection => IsSilentFor(connection, settings.KeepAliveTimeout + Notice));
            open = [.. _open];
        }
        foreach (GatedConnection connection in open)
        {
            connection.NoteSecond();
            if (IsSilentFor(connection, settings.KeepAliveTimeout))
                connection.RequestClose();
        }
    }

    /// <summary>After a reset, the server may wait for ever for calls whose replies were stuck. Such a connection is given up, so that
    /// its memory is freed and leaves the count.</summary>
    private static async Task UntilEndedAsync(Task serving, CancellationToken socketClosed)
    {
        await serving.WaitAsync(socketClosed).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await serving.WaitAsync(Notice, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (serving.IsCompleted)
            await serving.ConfigureAwait(false);
    }

    private static bool IsSilentFor(GatedConnection connection, TimeSpan time) => connection.WaitsForClient && connection.Silence >= time;

    private void CloseAll(Func<GatedConnection, bool> isStalled)
    {
        foreach (GatedConnection stalled in _open.Where(isStalled).ToList())
            Close(stalled, RefusalKind.Silence);
    }

    private void MakeRoom()
    {
        if (memory.Excess <= 0)
            return;
        lock (_gate)
        {
            while (IsOverfull() && _open.MaxBy(connection => connection.Waste) is { } wasteful)
                Close(wasteful, RefusalKind.TooMany);
        }
    }

    private bool IsOverfull() => memory.Excess > _leaving.Sum(connection => Math.Max(0, connection.Bytes));

    /// <summary>At the limit, the connection that has been silent for longest goes, unless its transaction is at the node.</summary>
    private bool TryEnter(GatedConnection entry, Socket? socket)
    {
        bool isScarce = socket is not null && descriptors.IsUsedBy(socket);
        lock (_gate)
        {
            if (_open.Count >= settings.ConcurrentConnectionsMax || (isScarce && _open.Count > 0))
            {
                if (_open.Where(connection => !connection.IsHeld).MinBy(connection => connection.ActiveAt) is not { } silent)
                {
                    refusals.Add(RefusalKind.TooMany);
                    return false;
                }
                Close(silent, RefusalKind.TooMany);
            }
            return _open.Add(entry);
        }
    }

    private void Close(GatedConnection connection, RefusalKind why)
    {
        _open.Remove(connection);
        _leaving.Add(connection);
        refusals.Add(why);
        connection.Close();
    }

    private void Forget(GatedConnection connection)
    {
        lock (_gate)
        {
            _open.Remove(connection);
            _leaving.Remove(connection);
        }
        MakeRoom();
    }
}
