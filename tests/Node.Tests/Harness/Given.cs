using Aurigraph.Node.Batches;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Tests.Harness;

/// <summary>Settings and batches for tests.</summary>
internal static class Given
{
    public static readonly NodeId V1 = NodeId.Validator(1);
    public static readonly NodeId V2 = NodeId.Validator(2);
    public static readonly NodeId V3 = NodeId.Validator(3);
    public static readonly NodeId B1 = NodeId.Business(1);
    public static readonly NodeId B2 = NodeId.Business(2);
    public static readonly NodeId S1 = NodeId.Slim(1);

    /// <summary>A node that is not a member.</summary>
    public static readonly NodeId Stranger = NodeId.Validator(99);

    public const long TransactionBytes = 100;

    /// <summary>Settings of a network with three validators, two business nodes that also subscribe to the stream, and a slim
    /// node.</summary>
    public static NodeSettings Node(NodeId self, int validators = 3) => new()
    {
        Self = self,
        Validators = [.. Enumerable.Range(1, validators).Select(NodeId.Validator)],
        Origins = [B1, B2],
        Subscribers = [B1, B2, S1],
        ApplyParallelism = 1,
        Follow = StreamContent.Full,
        StateBuffer = new ByteCount(1_000_000),
        StateBytesPerTransaction = new ByteCount(250),
        StreamWindow = new ByteCount(100_000),
        StateSize = new ByteCount(1_000_000),
        Replica = Replica,
        Origin = Origin,
    };

    public static ReplicaSettings Replica { get; } = new(ConsensusSettings.Default)
    {
        Quorum = QuorumRule.Majority,
        ElectionTimeoutMin = Duration.FromMilliseconds(300),
        ElectionTimeoutMax = Duration.FromMilliseconds(600),
        Heartbeat = Duration.FromMilliseconds(50),
        HeartbeatJitter = new Duration(1),
        PreVote = false,
        CheckQuorum = false,
        MaxInflightAppends = 8,
        MaxInflightBytes = new ByteCount(1_000_000),
        MaxAppendEntries = 64,
        MaxAppendBytes = new ByteCount(1_000_000),
        MaxUncommittedBytes = new ByteCount(10_000_000),
        AppendDelay = Duration.Zero,
        Dissemination = DisseminationMode.Parallel,
        RetainedEntries = 1000,
        SnapshotRate = new ByteCount(50_000_000),
        DiskStallTimeout = Duration.FromSeconds(2),
        BodyBudget = new ByteCount(20_000),
        Verify = VerifyAt.Ingress,
        ContainerSlot = 0,
        ContainerSlots = 1,
    };

    public static OriginSettings Origin { get; } = new()
    {
        TransactionBytes = TransactionBytes,
        Signed = false,
        MempoolTransactions = 1000,
        MempoolBytes = new ByteCount(1_000_000),
        BatchTransactions = 10,
        BatchBytes = new ByteCount(100_000),
        BatchDelay = Duration.FromMilliseconds(20),
        Window = new ByteCount(10_000),
        VerifyParallelism = 2,
    };

    /// <summary>The given number of transactions, all due at the same time.</summary>
    public static TransactionGroup Transactions(int count, long at = 0) => new(Enumerable.Repeat(at, count).ToArray());

    /// <summary>Transactions with the given nonces and real content.</summary>
    public static TransactionGroup Transfers(long at, params ulong[] nonces)
    {
        byte[] content = new byte[nonces.Length * TransactionBytes];
        for (int i = 0; i < nonces.Length; i++)
            new Transfer(1, 2, 3, nonces[i]).Write(content.AsSpan((int)(i * TransactionBytes), Transfer.MinSize));
        return new TransactionGroup([.. Enumerable.Repeat(at, nonces.Length)], content, null);
    }

    public static BatchReference Reference(NodeId origin, long sequence, long incarnation = 1, long bytes = 1000) =>
        new(new BatchId(origin, incarnation, sequence), (ulong)sequence, 10, bytes);

    public static BatchBody Body(BatchReference reference) => new(reference, Payload.Described(reference.Bytes));

    /// <summary>A batch of business-1 with real transfers and their digest.</summary>
    public static BatchBody RealBody(long sequence, params ulong[] nonces)
    {
        ReadOnlyMemory<byte> content = Transfers(0, nonces).Content;
        return new BatchBody(new BatchReference(new BatchId(B1, 1, sequence), BatchDigest.Of(content.Span), nonces.Length, content.Length),
            new Payload(content.Length, content));
    }

    /// <summary>An entry of term 1 that carries a body.</summary>
    public static LogEntry Carrying(long index, BatchBody body) => BatchPayload.Carrying(Entry(1, index, body.Reference), body);

    /// <summary>An entry that carries its body.</summary>
    public static LogEntry Carrying(long term, long index, BatchReference reference) =>
        BatchPayload.Carrying(Entry(term, index, reference), Body(reference));

    public static LogEntry Entry(long term, long index, BatchReference? reference = null) =>
        new(new Term(term), new LogIndex(index), reference is null ? null : new BatchPayload(reference, null));
}
