using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>Disk requests of the target fail, as on a full or broken disk. A node stops at the first such error, and starts again when the
/// fault ends.</summary>
/// <param name="At">When it first happens.</param>
/// <param name="Target">Node, container, host, region, leader or follower.</param>
/// <param name="Requests">Which requests fail.</param>
/// <param name="For">How long it lasts.</param>
/// <param name="Every">Time between repetitions.</param>
/// <param name="Until">End of the repetition.</param>
public sealed record DiskErrorFault(
    Duration At, string Target, DiskRequests Requests, Duration For, Duration? Every, Duration? Until)
    : Fault(At, Every, Until)
{
    /// <summary>Reads the fault from a scenario.</summary>
    public static DiskErrorFault Read(IFaultFields fields)
    {
        (Duration at, Duration? every, Duration? until) = fields.Times();
        string target = fields.Target("diskError", "Node, container, host or region whose disk reports errors. A node stops at the first " +
            "error, and starts again when the fault ends.");
        DiskRequests requests = fields.Choice("requests", "`writes`: writes fail, as on a full disk. `reads`: reads fail. `syncs`: " +
            "writes reach the page cache, but syncs fail. With `simulation.detail: full`, such pages can still be read, but never reach " +
            "the disk; otherwise this acts like `writes`.", DiskRequests.Writes);
        return new DiskErrorFault(at, target, requests, fields.For(), every, until);
    }

    /// <inheritdoc/>
    public override Duration? Length => For;

    /// <inheritdoc/>
    public override IEnumerable<string> Disturbs(Deployment deployment) => [Target];

    /// <inheritdoc/>
    public override TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world) => world.For(this);

    /// <inheritdoc/>
    public override string Describe(NodeId chosen) =>
        Requests switch { DiskRequests.Writes => "disk full", DiskRequests.Reads => "disk unreadable", _ => "syncs fail" }
        + $" at {NameOf(Target, chosen)}";
}

/// <summary>Requests to a disk.</summary>
public enum DiskRequests
{
    /// <summary>Writes.</summary>
    Writes,

    /// <summary>Reads.</summary>
    Reads,

    /// <summary>Syncs of files and folders.</summary>
    Syncs,
}
