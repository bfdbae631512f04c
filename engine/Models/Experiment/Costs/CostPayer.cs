namespace Aurigraph.Experiment;

/// <summary>Who pays a cost. A calibration compares the costs of each payer with a separate measurement.</summary>
public enum CostPayer
{
    /// <summary>The cost is a wait, which uses neither CPU time nor memory.</summary>
    Nobody,

    /// <summary>A node's event loop.</summary>
    Loop,

    /// <summary>The threads that write the log, the archive and checkpoints.</summary>
    Writer,

    /// <summary>Any other thread of a node's process.</summary>
    OtherThread,

    /// <summary>The process of the load driver.</summary>
    LoadDriver,

    /// <summary>The process of a gateway.</summary>
    Proxy,

    /// <summary>A host, outside its containers.</summary>
    HostSystem,

    /// <summary>The cost is memory that a node allocates, and that soon becomes garbage.</summary>
    Allocator,

    /// <summary>The cost is memory that a process holds.</summary>
    ResidentSet,
}
