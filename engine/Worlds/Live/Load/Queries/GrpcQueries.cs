using System.Collections.Concurrent;
using Aurigraph.Experiment;
using Aurigraph.Live.Load.Channels;
using Aurigraph.Live.Network;
using Aurigraph.Units;
using Aurigraph.V11;
using Grpc.Core;
using Grpc.Net.Client;

namespace Aurigraph.Live.Load.Queries;

/// <summary>Asks with <c>GetAccounts</c>. Calls for a single account each take a connection of their own, as in
/// <see cref="UnaryCalls"/>. Calls for many accounts share one.</summary>
/// <param name="node">The node.</param>
/// <param name="endpoint">Where it listens.</param>
internal sealed class GrpcQueries(NodeId node, PublicEndpoint endpoint) : IQueryChannel
{
    private readonly bool _sharesConnection = !endpoint.Experiment.Workload.Protocol.Polls();
    private readonly ConcurrentStack<V11.Transactions.TransactionsClient> _idle = new();
    private readonly ConcurrentBag<GrpcChannel> _all = [];
    private int _port;

    /// <inheritdoc/>
    public async Task ConnectAsync(CancellationToken cancellation)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        patience.CancelAfter(PublicEndpoint.ConnectTimeout);
        try
        {
            _port = await endpoint.ReadGrpcPortAsync(patience.Token).ConfigureAwait(false);
            await CallAsync([], patience.Token).ConfigureAwait(false);
        }
        catch (RpcException refused) when (refused.StatusCode == StatusCode.InvalidArgument)
        {
            // This is how a node that knows the call answers an empty one.
        }
        catch (Exception failure) when (PublicEndpoint.IsFailure(failure))
        {
            cancellation.ThrowIfCancellationRequested();
            throw new ConnectionException(RefusalKind.Silence, $"{node} answers no queries over gRPC ({PublicEndpoint.CauseOf(failure)}); "
                + "upgrade the node, or set `workload.client.protocol: http`", failure);
        }
    }

    /// <inheritdoc/>
    public async Task<LogIndex?> AskAsync(long[] accounts)
    {
        try
        {
            return new LogIndex((long)(await CallAsync(accounts, CancellationToken.None).ConfigureAwait(false)).LastApplied);
        }
        catch (Exception failure) when (PublicEndpoint.IsFailure(failure))
        {
            return null;
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync()
    {
        while (_all.TryTake(out GrpcChannel? channel))
            channel.Dispose();
        return ValueTask.CompletedTask;
    }

    private async Task<AccountsReply> CallAsync(long[] accounts, CancellationToken cancellation)
    {
        AccountsRequest request = new() { Addresses = { Array.ConvertAll(accounts, account => (ulong)account) } };
        V11.Transactions.TransactionsClient client = _idle.TryPop(out V11.Transactions.TransactionsClient? idle) ? idle : Connect();
        if (_sharesConnection)
            _idle.Push(client);
        try
        {
            return await client.GetAccountsAsync(request, cancellationToken: cancellation).ConfigureAwait(false);
        }
        finally
        {
            if (!_sharesConnection)
                _idle.Push(client);
        }
    }

    private V11.Transactions.TransactionsClient Connect()
    {
        GrpcChannel channel = endpoint.Grpc(_port);
        _all.Add(channel);
        return new V11.Transactions.TransactionsClient(channel);
    }
}
