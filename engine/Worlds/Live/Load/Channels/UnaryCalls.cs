using System.Globalization;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Grpc;
using Aurigraph.Node.Ports;
using Aurigraph.V11;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;

namespace Aurigraph.Live.Load.Channels;

/// <summary>Submits with <c>Submit</c>, and asks with <c>GetStatus</c>.</summary>
internal sealed class UnaryCalls(GrpcChannel grpc) : ISingleCalls
{
    private readonly V11.Transactions.TransactionsClient _client = new(grpc);

    /// <inheritdoc/>
    public async Task GreetAsync(CancellationToken ends)
    {
        try
        {
            await _client.SubmitAsync(new SubmitRequest(), cancellationToken: ends).ConfigureAwait(false);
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
        try
        {
            return ((await _client.SubmitAsync(request, headers, cancellationToken: ends).ConfigureAwait(false)).Id, null);
        }
        catch (RpcException refused) when (PublicEndpoint.ReasonOf(refused.Trailers.GetValue(GrpcMessages.ReasonTrailer)) is { } reason)
        {
            return (null, reason);
        }
    }

    /// <inheritdoc/>
    public async Task<TransactionState> StateOfAsync(string id, CancellationToken ends)
    {
        try
        {
            return (await _client.GetStatusAsync(new StatusRequest { Id = id }, cancellationToken: ends).ConfigureAwait(false)).Status;
        }
        catch (RpcException refused) when (refused.StatusCode == StatusCode.NotFound)
        {
            return TransactionState.Unspecified;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => grpc.Dispose();
}
