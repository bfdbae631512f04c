using System.Buffers;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Aurigraph.Live.Endpoints.Connections;

/// <summary>An open connection of the HTTP or gRPC port, with the account of the memory that it holds. Thread-safe.</summary>
/// <param name="connection">The server's connection.</param>
/// <param name="gate">Has the sum of all accounts.</param>
/// <param name="costs">What a connection of this port holds.</param>
internal sealed class GatedConnection(ConnectionContext connection, ConnectionGate gate, ConnectionCosts costs)
{
    /// <summary>Even a busy connection counts as silent for this long, so that its size matters.</summary>
    private const double SilenceSecondsMin = 0.1;

    /// <summary>The value of <see cref="_bytes"/> once the connection has ended. It stays below half of that from then on.</summary>
    private const long Ended = long.MinValue / 2;

    private readonly RequestHeads _heads = new(costs);
    private readonly ReplyPace _pace = new(gate.Clock);
    private long _bytes;
    private long _activeAt = gate.Clock.GetTimestamp();

    // A connection of gRPC has several calls at a time.
    private int _holds;
    private volatile bool _isClosed;

    /// <summary>The bytes on its account.</summary>
    public long Bytes => Interlocked.Read(ref _bytes);

    /// <summary>When a request last began or ended, or its client sent a message or took a part of a reply. A timestamp of the gate's
    /// clock.</summary>
    public long ActiveAt => Interlocked.Read(ref _activeAt);

    /// <summary>The time since <see cref="ActiveAt"/>.</summary>
    public TimeSpan Silence => gate.Clock.GetElapsedTime(ActiveAt);

    /// <summary>Whether the gate has closed it. Its requests may then fail with any exception of a socket.</summary>
    public bool IsClosed => _isClosed;

    /// <summary>Its bytes times the seconds for which they have been of no use. The gate closes the connection with the most.</summary>
    public double Waste => Bytes * (SilenceSecondsMin + (IsHeld ? 0 : Silence.TotalSeconds));

    /// <summary>Whether the node is deciding about a transaction of this connection, so that it must stay open for the answer.</summary>
    public bool IsHeld => Volatile.Read(ref _holds) > 0;

    /// <summary>Whether its client has fallen behind with its replies.</summary>
    public bool ReadsSlowly => _pace.IsBehind;

    /// <summary>Whether it is the client's turn: the node works on no request of it, or waits to send a reply.</summary>
    public bool WaitsForClient => !_heads.HasOpenRequest || _pace.IsWaiting;

    /// <summary>Its gRPC calls in progress.</summary>
    public FairShare.Part Calls { get; } = gate.Calls.NewPart();

    /// <summary>The bytes that its streams need.</summary>
    public FairShare.Part Streams { get; } = gate.Streams.NewPart();

    public ConnectionGate Gate => gate;

    /// <summary>Returns the connection of a request.</summary>
    public static GatedConnection Of(HttpContext http) => http.Features.GetRequiredFeature<GatedConnection>();

    /// <summary>Request middleware that notes activity, and counts the memory of a request until its handler ends.</summary>
    public static RequestDelegate Before(RequestDelegate next) => async http =>
    {
        GatedConnection connection = Of(http);
        connection.NoteActivity();
        connection.Add(connection._heads.Begin(http));
        try
        {
            using (connection.Charge(ConnectionCosts.HandlerBytes))
                await next(http).ConfigureAwait(false);
        }
        finally
        {
            connection.NoteActivity();
            connection._heads.End();
        }
    };

    /// <summary>Opens the account. From now on, the buffers that the server takes for this connection are counted here.</summary>
    public void Begin()
    {
        MemoryPool<byte> ofPort = connection.Features.GetRequiredFeature<IMemoryPoolFeature>().MemoryPool;
        connection.Features.Set<IMemoryPoolFeature>(((CountedBuffers)ofPort).CountedBy(AddBuffer));
        connection.Features.Set(this);
        Add(costs.ConnectionBytes);
    }

    /// <summary>Closes the account, whatever the server has not given back.</summary>
    public void End() => gate.Add(-Interlocked.Exchange(ref _bytes, Ended));

    /// <summary>Counts bytes, or gives them back if the number is negative. This may close any connection, also this one.</summary>
    public void Add(long bytes)
    {
        if (bytes != 0 && Interlocked.Add(ref _bytes, bytes) > Ended / 2)
            gate.Add(bytes);
    }

    /// <summary>Counts bytes until the result is disposed of.</summary>
    public Charged Charge(long bytes)
    {
        Add(bytes);
        return new Charged(this, bytes);
    }

    /// <summary>The server has read bytes from the client.</summary>
    public void NoteInput() => Add(_heads.OnInput());

    /// <summary>A second has passed, in which the server may have dropped objects of earlier requests.</summary>
    public void NoteSecond() => Add(_heads.OnSecond());

    /// <inheritdoc cref="ReplyPace.FollowAsync"/>
    public async Task FollowAsync(Task write, long bytes)
    {
        await _pace.FollowAsync(write, bytes).ConfigureAwait(false);
        NoteActivity();
    }

    /// <summary>Makes this the latest active connection.</summary>
    public void NoteActivity() => Interlocked.Exchange(ref _activeAt, gate.Clock.GetTimestamp());

    /// <summary>Keeps the connection open until <see cref="Release"/>, unless memory runs out.</summary>
    public void Hold() => Interlocked.Increment(ref _holds);

    /// <summary>Ends one <see cref="Hold"/>.</summary>
    public void Release() => Interlocked.Decrement(ref _holds);

    /// <summary>Tells the client to send no further requests, and has the connection end once the open ones are answered.</summary>
    public void RequestClose() => connection.Features.Get<IConnectionLifetimeNotificationFeature>()?.RequestClose();

    /// <summary>Resets the connection. Nothing more arrives, and the system drops what it has not sent. The caller may hold locks of the
    /// server, so the server is told on another thread.</summary>
    public void Close()
    {
        _isClosed = true;
        Socket? socket = connection.Features.Get<IConnectionSocketFeature>()?.Socket;
        socket?.Close(timeout: 0);
        ThreadPool.UnsafeQueueUserWorkItem(static closed => closed.Abort(), connection, preferLocal: false);
    }

    private void AddBuffer(long bytes)
    {
        _heads.CountBuffers(Math.Sign(bytes));
        Add(bytes);
    }

    /// <summary>Bytes on the account of a connection.</summary>
    internal readonly struct Charged(GatedConnection connection, long bytes) : IDisposable
    {
        /// <summary>Gives the bytes back. Call it once.</summary>
        public void Dispose() => connection.Add(-bytes);
    }
}
