using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Messages;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>Counts the bytes of a message that no codec can shrink: the digests of batches, and the signatures in their bodies.</summary>
/// <param name="signatureShare">The share of the bytes of a body that are signatures, from 0 to 1.</param>
internal sealed class RandomBytes(double signatureShare)
{
    /// <summary>At most the size of the message.</summary>
    public double In(NetworkMessage message) => message switch
    {
        MessageBundle bundle => bundle.Messages.Sum(In),
        BodyPush push => BatchDigest.Size + In(push.Body),
        Proposal proposal => (proposal.References.Count * BatchDigest.Size) + In(proposal.Body),
        ConsensusMessage { Message: EntryMessage append } => In(append.Entries, hasBodies: true),
        StreamBatch stream => In(stream.Entries, stream.Content == StreamContent.Full),
        ArchivePart part => In(part.Entries, hasBodies: true),
        _ => 0,
    };

    private double In(BatchBody? body) => (body?.Reference.Bytes ?? 0) * signatureShare;

    private double In(IEnumerable<LogEntry> entries, bool hasBodies) =>
        entries.Sum(entry => entry.Payload is BatchPayload batch ? BatchDigest.Size + (hasBodies ? In(batch.Body) : 0) : 0);
}
