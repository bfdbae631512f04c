using Aurigraph.Node.Ports;

namespace Aurigraph.Node.Admission;

/// <summary>The room that a node has for transactions. Whoever takes room here, before submitting, knows at once whether the node
/// refuses them. Thread-safe.</summary>
public interface IAdmissionRoom
{
    /// <summary>Takes room for all of some transactions, or for none. The caller then submits them in a group that
    /// <see cref="Batches.TransactionGroup.HasRoom"/>, or calls <see cref="Free"/>.</summary>
    /// <param name="count">Their number; at least 1.</param>
    /// <param name="bytes">Their size, with their signatures.</param>
    /// <returns>Why the node cannot take them now; null if they have their room.</returns>
    RejectionReason? TryTake(int count, long bytes);

    /// <summary>Gives back the room of transactions, which have so many bytes.</summary>
    void Free(int count, long bytes);
}
