using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Node.Transactions;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Grpc;

/// <summary>Keeps the transactions of a stream from overtaking one that the node has refused for lack of room: with ordered nonces they
/// would make its nonce too old. The stream takes nothing until the client sends that transaction again. Not thread-safe.</summary>
/// <param name="ordersNonces">Whether the network orders nonces. Otherwise nothing is held back.</param>
/// <param name="settings">The clock, and how long a client has to send the transaction again.</param>
internal sealed class StreamOrder(bool ordersNonces, EndpointSettings settings)
{
    private const string Advice = "send the first transaction that was refused again later, and then all that followed it, in their order";

    private (long Payer, ulong Nonce)? _awaited;
    private long _refusedAt;

    /// <summary>The refusal of transactions that would overtake another.</summary>
    public static Refusal Overtaking { get; } = new(StatusCodes.Status429TooManyRequests,
        "the stream has refused an earlier transaction, which this one would overtake", Advice, Reason: "overloaded");

    /// <summary>Notes that the node has refused the next transaction of the stream, and returns what the client is told.</summary>
    public Refusal OnRefused(ReadOnlySpan<byte> transaction, Refusal refusal)
    {
        if (!ordersNonces || !RejectionReplies.IsTemporary(refusal))
            return refusal;
        (_awaited, _refusedAt) = (KeyOf(transaction), settings.Clock.GetTimestamp());
        return refusal with { Expected = Advice };
    }

    /// <summary>Returns how many of the next transactions must be refused as <see cref="Overtaking"/>. The one after them may be
    /// submitted.</summary>
    /// <param name="transactions">The transactions, one after the other.</param>
    /// <param name="size">The size of each in bytes.</param>
    /// <exception cref="RequestRefusedException">The client goes on without the refused transaction. Its stream ends, or it would be
    /// refused for ever.</exception>
    public int CountOvertaking(ReadOnlySpan<byte> transactions, int size)
    {
        if (_awaited is not { } awaited)
            return 0;
        int count = 0;
        while (count * size < transactions.Length && KeyOf(transactions[(count * size)..]) != awaited)
            count++;
        if (count == 0)
            _awaited = null;
        else if (settings.Clock.GetElapsedTime(_refusedAt) >= settings.KeepAliveTimeout)
            throw new RequestRefusedException(Overtaking with { Expected = $"in a new stream, {Advice}" });
        return count;
    }

    private static (long Payer, ulong Nonce) KeyOf(ReadOnlySpan<byte> transaction)
    {
        var head = Transfer.Read(transaction);
        return (head.From, head.Nonce);
    }
}
