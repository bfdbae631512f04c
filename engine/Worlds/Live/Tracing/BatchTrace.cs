using System.Security.Cryptography;
using System.Text;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Live.Tracing;

/// <summary>The IDs of a batch's trace. Every node derives them, and whether the batch is sampled, from the batch's reference, so no
/// message carries a trace context. Releases that run together must agree on both rules.</summary>
/// <param name="TraceId">32 hex digits.</param>
/// <param name="RootId">The ID of the root span: 16 hex digits.</param>
internal readonly record struct BatchTrace(string TraceId, string RootId)
{
    /// <summary>One of this many batches is sampled. So are the first this many after the start of their origin, so that whoever tries a
    /// network by hand sees each transaction.</summary>
    public const int Interval = 100;

    /// <summary>Returns whether a batch is traced.</summary>
    public static bool IsSampled(BatchId id) => id.Sequence <= Interval || id.Sequence % Interval == 0;

    /// <summary>Returns the IDs for a batch.</summary>
    public static BatchTrace Of(BatchReference batch)
    {
        byte[] hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{batch.Id}/{batch.Digest.A:x16}"));
        return new BatchTrace(Convert.ToHexStringLower(hash, 0, 16), Convert.ToHexStringLower(hash, 16, 8));
    }
}
