using Aurigraph.Units;

namespace Aurigraph.Conformance.Interaction;

/// <summary>A message that is on its way to a node. Parcels are delivered in the order in which they were sent.</summary>
/// <param name="To">The receiver.</param>
internal abstract record Parcel(NodeId To)
{
    /// <summary>The message as text; empty if transcripts do not show it.</summary>
    public abstract IReadOnlyList<string> Text { get; }

    /// <summary>The message type as named in transcripts; empty for messages within a node.</summary>
    public virtual string Kind => "";

    /// <summary>Whether it travels between nodes and can be lost.</summary>
    public virtual bool CanBeDropped => true;
}
