using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Nodes;
using Aurigraph.Node.Intake;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Grpc;

/// <summary>Words the refusals with which a gRPC stream keeps its <see cref="StreamOrder"/>. Not thread-safe.</summary>
/// <param name="identity">Says whether the node keeps the order of a stream. Otherwise nothing is held back.</param>
/// <param name="settings">The clock, and how long a client has to send the transaction again.</param>
internal sealed class StreamRefusals(NodeIdentity identity, EndpointSettings settings)
{
    private const string Advice = "send the first transaction that was refused again later, and then all that followed it, in their order";

    private readonly StreamOrder _order = new(identity.OrdersNonces);
    private long _refusedAt;

    /// <summary>The refusal of transactions that would overtake another.</summary>
    public static Refusal Overtaking { get; } = new(StatusCodes.Status429TooManyRequests,
        "the stream has refused an earlier transaction, which this one would overtake", Advice, Reason: "overloaded");

    /// <summary>Notes that the node has refused the next transaction of the stream, and returns what the client is told.</summary>
    public Refusal OnRefused(ReadOnlySpan<byte> transaction, Refusal refusal)
    {
        if (!identity.KeepsOrder || !RejectionReplies.IsTemporary(refusal))
            return refusal;
        _order.OnRefused(transaction);
        _refusedAt = settings.Clock.GetTimestamp();
        return refusal with { Expected = refusal.Reason == "version" ? $"{refusal.Expected}; {Advice}" : Advice };
    }

    /// <summary>Returns how many of the next transactions must be refused as <see cref="Overtaking"/>. The one after them may be
    /// submitted.</summary>
    /// <param name="transactions">The transactions, one after the other.</param>
    /// <param name="size">The size of each in bytes.</param>
    /// <exception cref="RequestRefusedException">The client goes on without the refused transaction. Its stream ends, or it would be
    /// refused for ever.</exception>
    public int CountOvertaking(ReadOnlySpan<byte> transactions, int size)
    {
        int count = _order.CountOvertaking(transactions, size);
        if (count > 0 && settings.Clock.GetElapsedTime(_refusedAt) >= settings.KeepAliveTimeout)
            throw new RequestRefusedException(Overtaking with { Expected = $"in a new stream, {Advice}" });
        return count;
    }
}
