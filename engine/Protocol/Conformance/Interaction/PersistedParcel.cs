using Aurigraph.Units;

namespace Aurigraph.Conformance.Interaction;

/// <summary>Tells a node that its own disk has completed a write.</summary>
internal sealed record PersistedParcel(NodeId To, AppendWork Work) : Parcel(To)
{
    /// <inheritdoc/>
    public override IReadOnlyList<string> Text => Work.LocalResponses;

    /// <inheritdoc/>
    public override bool CanBeDropped => false;
}
