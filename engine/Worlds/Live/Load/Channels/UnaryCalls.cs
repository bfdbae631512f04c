using System.Collections.Concurrent;
using System.Globalization;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Grpc;
using Aurigraph.Node.Ports;
using Aurigraph.V11;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;

namespace Aurigraph.Live.Load.Channels;

/// <summary>Submits with <c>Submit</c>, and asks with <c>GetStatus</c>. A connection has one call at a time, as those of many separate
/// clients have. Calls on one busy connection would share system calls, and a node would seem half again as fast as its users find it.
/// <para>There are as many connections as there have been calls at once. Dispose of it after the last call has ended.</para></summary>
/// <param name="connect">Makes a further connection.</param>
internal sealed class UnaryCalls(Func<GrpcChannel> connect) : ISingleCalls
{
    // The one that was used last comes first, so a light load keeps to a few.
    private readonly ConcurrentStack<Connection> _idle = new();
    private readonly ConcurrentBag<GrpcChannel> _all = [];

    /// <inheritdoc/>
    public async Task GreetAsync(CancellationToken ends)
    {
        using Connection connection = Take();
        try
        {
            await connection.Client.SubmitAsync(new SubmitRequest(), cancellationToken: ends).ConfigureAwait(false);
        }
        catch (RpcException refused) when (refused.StatusCode == StatusCode.InvalidArgument)
        {
            // This is the answer that a node gives.
        }
    }

    /// <inheritdoc/>
    public async Task<(string? Id, RejectionReason? Rejected)> SubmitAsync(
        ReadOnlyMemory<byte> transaction, long due, CancellationToken ends)
    {
        SubmitRequest request = new() { Raw = UnsafeByteOperations.UnsafeWrap(transaction) };
        Metadata headers = new() { { TransactionIntake.DueHeader, due.ToString(CultureInfo.InvariantCulture) } };
        using Connection connection = Take();
        try
        {
            return ((await connection.Client.SubmitAsync(request, headers, cancellationToken: ends).ConfigureAwait(false)).Id, null);
        }
        catch (RpcException refused) when (PublicEndpoint.ReasonOf(refused.Trailers.GetValue(GrpcMessages.ReasonTrailer)) is { } reason)
        {
            return (null, reason);
        }
    }

    /// <inheritdoc/>
    public async Task<TransactionState> StateOfAsync(string id, CancellationToken ends)
    {
        StatusRequest request = new() { Id = id };
        using Connection connection = Take();
        try
        {
            return (await connection.Client.GetStatusAsync(request, cancellationToken: ends).ConfigureAwait(false)).Status;
        }
        catch (RpcException refused) when (refused.StatusCode == StatusCode.NotFound)
        {
            return TransactionState.Unspecified;
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        while (_all.TryTake(out GrpcChannel? channel))
            channel.Dispose();
    }

    private Connection Take()
    {
        if (_idle.TryPop(out Connection idle))
            return idle;
        GrpcChannel channel = connect();
        _all.Add(channel);
        return new Connection(new V11.Transactions.TransactionsClient(channel), _idle);
    }

    /// <summary>Disposing of it makes it free for the next call.</summary>
    private readonly record struct Connection(V11.Transactions.TransactionsClient Client, ConcurrentStack<Connection> Idle) : IDisposable
    {
        public void Dispose() => Idle.Push(this);
    }
}
