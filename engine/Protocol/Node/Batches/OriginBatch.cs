using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Batches;

/// <summary>A batch on its origin, from when it is closed until it is final.</summary>
public sealed class OriginBatch(IReadOnlyList<TransactionGroup> groups, int count, long bytes)
{
    /// <summary>The transactions.</summary>
    public IReadOnlyList<TransactionGroup> Groups { get; } = groups;

    /// <summary>Number of transactions.</summary>
    public int Count { get; } = count;

    /// <summary>Size in bytes, including signatures.</summary>
    public long Bytes { get; } = bytes;

    /// <summary>The body.</summary>
    public Payload Payload { get; private set; } = Payload.Described(bytes);

    /// <summary>The digest of the body; the default value if the body is not materialised.</summary>
    public BatchDigest Digest { get; private set; }

    /// <summary>The CRC-32C of a body that <see cref="OwnBodies"/> remembers; otherwise 0.</summary>
    internal uint Checksum { get; private set; }

    /// <summary>Whether its transactions are materialised.</summary>
    internal bool IsMaterialised => !Groups[0].Content.IsEmpty;

    /// <inheritdoc cref="BatchReference.CallKinds"/>
    internal byte[] DescribedCalls()
    {
        List<byte>? kinds = null;
        for (int i = 0; i < Groups.Count && Payload.Content.IsEmpty; i++)
        {
            foreach (TransactionShape shape in Groups[i].Shapes.Span)
            {
                if (shape.Kind != TransactionShape.Transfer)
                    (kinds ??= []).Add(shape.Kind);
            }
        }
        return kinds?.ToArray() ?? [];
    }

    /// <summary>Assembles the body and computes its digest.</summary>
    /// <param name="pool">Lends the memory of the body; null to allocate it.</param>
    internal void Assemble(BodyPool? pool)
    {
        ReadOnlyMemory<byte> content = Groups[0].Content;
        if (Groups.Count > 1)
        {
            Memory<byte> joined = pool?.Lend((int)Bytes) ?? GC.AllocateUninitializedArray<byte>((int)Bytes);
            int at = 0;
            foreach (TransactionGroup group in Groups)
            {
                group.Content.CopyTo(joined[at..]);
                at += group.Content.Length;
            }
            content = joined;
        }
        Payload = new Payload(Bytes, content);
        Digest = BatchDigest.Blake3Of(content.Span);
        Checksum = Bytes > OwnBodies.SmallBytes ? Crc32C.Of(content.Span) : 0;
    }

    /// <summary>Points each group at its bytes in the assembled body, so that the node does not hold them twice until the batch is final.
    /// Only for the node's loop, on which others read the groups.</summary>
    internal void ShareBody()
    {
        ReadOnlyMemory<byte> rest = Payload.Content;
        for (int i = 0; !rest.IsEmpty && i < Groups.Count; i++)
        {
            // The bytes of a single group are the body itself.
            if (Groups.Count > 1)
                BodyPool.Return(Groups[i].Content);
            Groups[i].Content = rest[..Groups[i].Content.Length];
            rest = rest[Groups[i].Content.Length..];
        }
    }

    /// <summary>Counts the batches that a business node closed since it started, from 1.</summary>
    public long Number { get; internal set; }

    /// <summary>When the batch was closed and its digest computed: the end of its batching phase.</summary>
    public VirtualTime ClosedAt { get; internal set; }

    /// <summary>When the body was sent to the validators.</summary>
    internal VirtualTime SentAt { get; set; }

    /// <summary>Whether the batch was proposed to a leader at least once; with its body, if dissemination goes through the
    /// leader.</summary>
    internal bool IsProposed { get; set; }

    /// <summary>Its reference; null until the origin has assigned an ID.</summary>
    public BatchReference? Reference { get; internal set; }
}
