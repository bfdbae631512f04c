using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>The CPU or disk of the target works at a fraction of its speed. Slowing a node slows only its own work, not that of other nodes
/// in its container.</summary>
/// <param name="At">When it first happens.</param>
/// <param name="Target">Node, container, host, region, leader or follower.</param>
/// <param name="Cpu">Speed factor of the CPU in (0, 1]; 1 for full speed.</param>
/// <param name="Disk">Speed factor of the disk in (0, 1]; 1 for full speed.</param>
/// <param name="For">How long it lasts.</param>
/// <param name="Every">Time between repetitions.</param>
/// <param name="Until">End of the repetition.</param>
public sealed record SlowFault(
    Duration At, string Target, double Cpu, double Disk, Duration For, Duration? Every, Duration? Until)
    : Fault(At, Every, Until)
{
    /// <summary>Reads the fault from a scenario.</summary>
    public static SlowFault Read(IFaultFields fields)
    {
        (Duration at, Duration? every, Duration? until) = fields.Times();
        string target = fields.Target("slow", "Node, container, host or region that slows down.");
        double? cpu = fields.Speed("cpu", "Remaining speed of its cores, in (0, 1].", "0.25");
        double? disk = fields.Speed("disk", "Remaining speed of its disk, in (0, 1].", "0.1");
        if (cpu is null && disk is null)
            fields.Refuse("slow", "the fault slows nothing down; add `cpu: 0.25` or `disk: 0.1`");
        return new SlowFault(at, target, cpu ?? 1, disk ?? 1, fields.For(), every, until);
    }

    /// <inheritdoc/>
    public override Duration? Length => For;

    /// <inheritdoc/>
    public override IEnumerable<string> Disturbs(Deployment deployment) => [Target];

    /// <inheritdoc/>
    public override TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world) => world.For(this);

    /// <inheritdoc/>
    public override string Describe(NodeId chosen)
    {
        string?[] parts =
        [
            Cpu < 1 ? $"CPU at {Cpu * 100:0.#} %" : null,
            Disk < 1 ? $"disk at {Disk * 100:0.#} %" : null,
        ];
        return $"{NameOf(Target, chosen)}: {string.Join(", ", parts.OfType<string>())}";
    }
}
