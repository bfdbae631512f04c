using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Ports;

/// <summary>CPU work that is too long for a message handler.</summary>
/// <param name="Kind">The kind of work, which determines its cost.</param>
/// <param name="Items">Number of transactions it covers.</param>
/// <param name="Bytes">Number of bytes it covers.</param>
/// <param name="Parallelism">Maximum number of cores it may use; at least 1.</param>
/// <param name="Work">The work itself. Takes the number of a part, from 0, and the number of parts that run in parallel, at most
/// Parallelism. Must not touch data that handlers use before the completion is sent. Null where payloads are not materialised.</param>
public readonly record struct ComputeJob(ComputeKind Kind, long Items, long Bytes, int Parallelism, Action<int, int>? Work = null)
{
    /// <summary>The number of batches that it hashes or applies.</summary>
    public int Bodies { get; init; } = 1;

    /// <summary>Whether it serves transactions that are not admitted yet. Under overload, seconds of such work wait, so it has threads of
    /// its own.</summary>
    public bool IsAdmission { get; init; }

    /// <summary>Whether each of its parts checks its signatures in groups.</summary>
    public bool ChecksInGroups { get; init; }

    /// <summary>The batch that it applies; null for other work. Such work has one part, which takes further threads as it needs
    /// them.</summary>
    public BatchBody? Batch { get; init; }

    /// <summary>Whether that batch has calls. They may take any time, so the job is never short.</summary>
    public bool HasCalls { get; init; }

    /// <summary>The most parts that the work may be split into; at least 1.</summary>
    public int PartsMax => Kind == ComputeKind.Apply ? 1 : (int)Math.Clamp(Items, 1, Parallelism);
}

/// <summary>The kind of a compute job.</summary>
public enum ComputeKind
{
    /// <summary>Check the signatures of Items transactions.</summary>
    VerifySignatures,

    /// <summary>Receive, decode and answer client requests with Items transactions.</summary>
    ReceiveRequests,

    /// <summary>Run the part of the processing of Items transactions that holds a lock.</summary>
    SerialSection,

    /// <summary>Assemble a batch of Items transactions and Bytes, and compute its digest.</summary>
    CloseBatch,

    /// <summary>Compute the digests of received bodies, of Bytes in all, and compare them with the references.</summary>
    CheckDigest,

    /// <summary>Apply Items transactions to the state.</summary>
    Apply,
}
