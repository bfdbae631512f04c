using Aurigraph.Consensus;
using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>A scheduled fault. Times count from the start of the run, including the warm-up. Each kind has a file of its own in this
/// folder and is listed in <see cref="FaultKinds"/>.</summary>
/// <param name="At">When it first happens.</param>
/// <param name="Every">Time between repetitions; null if it is not repeated.</param>
/// <param name="Until">End of the repetition, exclusive; null if it is not repeated.</param>
public abstract record Fault(Duration At, Duration? Every, Duration? Until)
{
    /// <summary>Code of the warning that a fault has no effect.</summary>
    public const string NoEffect = "faults.no-effect";

    /// <summary>The target that stands for the validator that leads when the fault fires.</summary>
    public const string Leader = "leader";

    /// <summary>The target that stands for a running validator that does not lead when the fault fires. Scenarios write
    /// <c>follower</c>, which may also be the name of a host or region; no name has a blank.</summary>
    public const string Follower = "a follower";

    /// <summary>The name of the kind, which is also its key in a scenario, such as "diskError".</summary>
    public string Kind => NameOf(GetType());

    /// <summary>How long each firing lasts: zero if it is over at once, null if it lasts until the end of the run.</summary>
    public abstract Duration? Length { get; }

    /// <summary>Targets that may be unable to do their work while the fault lasts. A <see cref="FaultBudget"/> counts them.</summary>
    public abstract IEnumerable<string> Disturbs(Deployment deployment);

    /// <summary>Targets whose gateways the fault may stop, start or cut off. Such a target need not have any nodes.</summary>
    public virtual IEnumerable<string> GatewayTargets() => [];

    /// <summary>The hosts of the gateways in its <see cref="GatewayTargets"/>.</summary>
    public IReadOnlyList<string> GatewayHostsIn(Deployment deployment) =>
        [.. GatewayTargets().SelectMany(deployment.GatewayHostsAt).Distinct()];

    /// <summary>Whether the nodes lose data that was durable.</summary>
    public virtual bool LosesData => false;

    /// <summary>Whether the protocol promises to survive this fault with these settings, as long as a quorum is left.</summary>
    public virtual bool IsPromised(ConsensusSettings consensus) => true;

    /// <summary>Whether the repetition has ended, so that the fault must not fire any more.</summary>
    public bool IsOverAt(Duration now) => Until is { } end && now >= end;

    /// <summary>Returns what injects this fault in a world.</summary>
    public abstract TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world);

    /// <summary>Describes the fault for reports in one line, such as "leader validator-3 cut off".</summary>
    /// <param name="chosen">The node that the fault hit. Used only if the target <see cref="IsRole"/>.</param>
    public abstract string Describe(NodeId chosen);

    /// <summary>Returns a warning, with its code, for each setting that is valid but probably unwise.</summary>
    public virtual IEnumerable<(string Code, string Text)> Warnings(ExperimentDefinition experiment) => [];

    /// <summary>The name of a kind of fault.</summary>
    public static string NameOf(Type kind) =>
        char.ToLowerInvariant(kind.Name[0]) + kind.Name[1..].Replace(nameof(Fault), "", StringComparison.Ordinal);

    /// <summary>Whether a target stands for a validator that is chosen when the fault fires.</summary>
    public static bool IsRole(string target) => target is Leader or Follower;

    /// <summary>Names a target for reports. The name of a leader or follower includes the node, once it is chosen.</summary>
    public static string NameOf(string target, NodeId chosen) => target switch
    {
        Leader when !chosen.IsNone => $"leader {chosen}",
        Follower when !chosen.IsNone => $"follower {chosen}",
        _ => target,
    };
}
