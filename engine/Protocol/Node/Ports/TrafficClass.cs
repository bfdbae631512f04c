namespace Aurigraph.Node.Ports;

/// <summary>The two classes of traffic on a link. Control messages overtake bulk messages between chunks.</summary>
public enum TrafficClass
{
    /// <summary>Small and urgent messages: votes, heartbeats, references, acknowledgements.</summary>
    Control = 0,

    /// <summary>Large messages: bodies, and appends that carry them.</summary>
    Bulk = 1,
}
