using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>Carries a message of the consensus core.</summary>
/// <param name="message">The message.</param>
/// <param name="diskGeneration">The disk generation of the sender.</param>
public sealed class ConsensusMessage(ProtocolMessage message, long diskGeneration = 0) : NetworkMessage
{
    /// <summary>The message.</summary>
    public ProtocolMessage Message { get; } = message;

    /// <summary>The disk generation of the sender. 0 if generations are not in use; it then takes no bytes on the wire.</summary>
    public long DiskGeneration { get; } = diskGeneration;

    /// <inheritdoc/>
    public override long WireSize { get; } =
        WireFormat.Frame + WireFormat.ConsensusHeader + (diskGeneration == 0 ? 0 : WireFormat.DiskGeneration) + EntryBytes(message);

    /// <summary>Excludes bodies inside appends: they are accounted for once, under <see cref="MemoryAccount.Bodies"/>.</summary>
    public override long HeldSize => WireFormat.Frame + WireFormat.ConsensusHeader +
        (Message is EntryMessage append ? append.Entries.Count * (long)(WireFormat.EntryHeader + WireFormat.Reference) : 0);

    /// <inheritdoc/>
    public override IEnumerable<BatchBody> Bodies =>
        Message is EntryMessage append ? append.Entries.Select(BatchPayload.BodyOf).OfType<BatchBody>() : [];

    /// <inheritdoc/>
    public override ulong TraceHash => DiskGeneration == 0 ? Message.TraceHash : StableHash.Mix(Message.TraceHash, DiskGeneration);

    private static long EntryBytes(ProtocolMessage message)
    {
        if (message is not EntryMessage append)
            return 0;
        long bytes = 0;
        for (int i = 0; i < append.Entries.Count; i++)
            bytes += WireFormat.EntryHeader + (append.Entries[i].Payload?.Size ?? 0);
        return bytes;
    }
}
