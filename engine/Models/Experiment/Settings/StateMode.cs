namespace Aurigraph.Experiment;

/// <summary>Where a node holds the accounts of transactions.</summary>
public enum StateMode
{
    /// <summary>In memory. Each checkpoint writes the changed pages to the state store, and the node reads them when it starts.</summary>
    Memory,

    /// <summary>In the state store and its cache. The state may be larger than memory.</summary>
    Disk,
}
