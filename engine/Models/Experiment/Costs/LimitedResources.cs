namespace Aurigraph.Experiment;

/// <summary>The resources whose highest rate depends on a cost. To test whether one is the bottleneck, a study lowers its
/// costs.</summary>
[Flags]
public enum LimitedResources
{
    /// <summary>No single resource.</summary>
    None = 0,

    /// <summary>A node's event loop.</summary>
    EventLoop = 1,

    /// <summary>Applying transactions.</summary>
    Apply = 2,

    /// <summary>Flushing and merging in the state store.</summary>
    Merging = 4,

    /// <summary>The thread that writes a log or an archive.</summary>
    LogWriter = 8,

    /// <summary>Writing checkpoints that hold all accounts.</summary>
    WholeCheckpoints = 16,

    /// <summary>Writing checkpoints that hold only changes.</summary>
    IncrementalCheckpoints = 32,

    /// <summary>The cores of the gateways.</summary>
    Gateways = 64,
}
