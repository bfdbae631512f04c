using Aurigraph.Consensus.Messages;

namespace Aurigraph.Conformance.Interaction;

/// <summary>A message of the consensus protocol.</summary>
internal sealed record PeerParcel(ProtocolMessage Message) : Parcel(Message.To)
{
    /// <inheritdoc/>
    public override IReadOnlyList<string> Text => MessageText.Of(Message);

    /// <inheritdoc/>
    public override string Kind => MessageText.Kind(Message);
}
