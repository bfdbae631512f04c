using System.Buffers.Binary;
using Aurigraph.V11;
using Google.Protobuf;
using Grpc.Core;

namespace Aurigraph.SampleClient;

/// <summary>Pays each payment at most once and finds out its fate, also if streams break. It follows the recipe of
/// docs/guide/applications.md, with one stream for each round.</summary>
/// <param name="nodes">The admitting nodes; at least one.</param>
/// <param name="headers">The token, if the nodes have one.</param>
/// <param name="transactionBytes"><c>transaction_bytes</c> of /api/v11/info.</param>
/// <param name="log">Hears why a stream has ended early.</param>
internal sealed class PaymentSender(
    IReadOnlyList<Transactions.TransactionsClient> nodes, Metadata headers, int transactionBytes, Action<string> log)
{
    /// <summary>The ledger accepts a nonce only while it is less than this below the payer's highest.</summary>
    private const ulong NonceWindow = 64;

    private const int BatchBytesMax = 63_996;
    private const int SignatureBytes = 64;
    private const int IdleRoundsMax = 30;

    /// <summary>A node that hangs must be given up while the others still remember the outcomes, which they do for 10 s.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    private readonly Dictionary<Payment, Fate> _fates = [];

    // How often a payment was final, but its node could not tell the outcome.
    private readonly Dictionary<Payment, int> _untold = [];

    private bool _hasOrderedNonces;

    /// <summary>Returns the Ed25519 signature of a payer for a transfer; null for a network with <c>crypto.scheme: none</c>.</summary>
    public Func<long, ReadOnlySpan<byte>, byte[]>? Sign { get; init; }

    private int SignedBytes => transactionBytes + (Sign is null ? 0 : SignatureBytes);

    /// <summary>Sends payments until each has its fate, or until nothing has been learned for many rounds.</summary>
    /// <param name="payments">The payments. Those of one payer have rising nonces.</param>
    /// <returns>The fate of each, in their order.</returns>
    public async Task<IReadOnlyList<Fate>> PayAsync(IReadOnlyList<Payment> payments)
    {
        (int node, int idleRounds) = (0, 0);
        while (idleRounds < IdleRoundsMax && NextRound(payments) is { Length: > 0 } round)
        {
            await SendAsync(nodes[node], round).ConfigureAwait(false);
            idleRounds = round.Any(_fates.ContainsKey) ? 0 : idleRounds + 1;
            if (round.All(_fates.ContainsKey))
                continue;
            node = (node + 1) % nodes.Count;
            await Task.Delay(Pause).ConfigureAwait(false);
        }
        return [.. payments.Select(payment => _fates.GetValueOrDefault(payment, Fate.Unknown))];
    }

    /// <summary>Null if the node cannot tell. A copy that is skipped has the fate of the transfer that came before it.</summary>
    private static Fate? FateOf(Execution executed) => (executed.Outcome, executed.Earlier) switch
    {
        (Outcome.Applied, _) or (_, Earlier.Applied) => Fate.Paid,
        (Outcome.Uncovered, _) or (_, Earlier.Uncovered) => Fate.Uncovered,
        (_, Earlier.Other) => Fate.NonceTaken,
        (Outcome.Invalid, _) or (_, Earlier.Invalid) => Fate.Invalid,
        _ => null,
    };

    /// <summary>The payments without a fate, as far as none can make the nonce of another too old.</summary>
    private Payment[] NextRound(IReadOnlyList<Payment> payments) =>
    [
        .. payments.Where(payment => !_fates.ContainsKey(payment)).GroupBy(payment => payment.Payer)
            .SelectMany(open => open.TakeWhile(payment => payment.Nonce - open.First().Nonce < NonceWindow)),
    ];

    private async Task SendAsync(Transactions.TransactionsClient node, Payment[] round)
    {
        Payment[][] batches = [.. round.Chunk(BatchBytesMax / SignedBytes)];
        bool mayPayTwice = false;
        using AsyncDuplexStreamingCall<Batch, BatchResults> call = node.SubmitBatches(headers, DateTime.UtcNow + Patience);
        try
        {
            _hasOrderedNonces |= (await call.ResponseHeadersAsync.ConfigureAwait(false)).GetValue("aurigraph-nonces") is "ordered";
            mayPayTwice = !_hasOrderedNonces;
            // Read while sending: a node takes no more batches from a client that leaves its results unread.
            await Task.WhenAll(ReadAsync(call.ResponseStream, batches), WriteAsync(call.RequestStream, batches)).ConfigureAwait(false);
        }
        catch (RpcException failure)
        {
            log($"{failure.StatusCode}: {failure.Status.Detail}");
            // A node that refuses the call itself has taken nothing.
            mayPayTwice &= failure.Trailers.GetValue("aurigraph-reason") is not "overloaded";
        }
        // Without ordered nonces, no payment is sent a second time.
        foreach (Payment payment in mayPayTwice ? round : [])
            _fates.TryAdd(payment, Fate.Unknown);
    }

    private async Task WriteAsync(IClientStreamWriter<Batch> stream, Payment[][] batches)
    {
        try
        {
            foreach (Payment[] batch in batches)
                await stream.WriteAsync(new Batch { Transactions = Encode(batch) }).ConfigureAwait(false);
            await stream.CompleteAsync().ConfigureAwait(false);
        }
        catch (Exception lost) when (lost is IOException or System.Net.Http.HttpRequestException)
        {
            // If the connection breaks in the middle of a write, the library passes on the error of the socket as it is.
            throw new RpcException(new Status(StatusCode.Unavailable, lost.Message, lost));
        }
    }

    private ByteString Encode(Payment[] batch)
    {
        byte[] bytes = new byte[batch.Length * SignedBytes];
        for (int i = 0; i < batch.Length; i++)
        {
            Span<byte> transfer = bytes.AsSpan(i * SignedBytes);
            BinaryPrimitives.WriteInt64LittleEndian(transfer, batch[i].Payer);
            BinaryPrimitives.WriteInt64LittleEndian(transfer[8..], batch[i].Payee);
            BinaryPrimitives.WriteInt64LittleEndian(transfer[16..], batch[i].Amount);
            BinaryPrimitives.WriteUInt64LittleEndian(transfer[24..], batch[i].Nonce);
            Sign?.Invoke(batch[i].Payer, transfer[..transactionBytes]).CopyTo(transfer[transactionBytes..]);
        }
        return ByteString.CopyFrom(bytes);
    }

    private async Task ReadAsync(IAsyncStreamReader<BatchResults> stream, Payment[][] batches)
    {
        await foreach (BatchResult result in stream.ReadAllAsync().SelectMany(message => message.Results).ConfigureAwait(false))
        {
            foreach (Payment payment in batches[result.Batch].Skip((int)result.First).Take((int)result.Count))
                Note(payment, result);
        }
    }

    /// <summary>A payment that is only final, or refused for lack of room, stays without a fate.</summary>
    private void Note(Payment payment, BatchResult result)
    {
        if (result.Refused is { Code: (int)StatusCode.InvalidArgument })
            _fates[payment] = Fate.Invalid;
        if (result.Executed is not { } executed)
            return;
        if (FateOf(executed) is { } fate)
        {
            _fates[payment] = fate;
            return;
        }
        _untold[payment] = _untold.GetValueOrDefault(payment) + 1;
        if (_untold[payment] > nodes.Count)
            _fates[payment] = Fate.Unknown;
    }
}
