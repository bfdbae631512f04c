using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>How far ceilings must lie above the target. Closed forms have no queues, and nothing in them catches up after a loss.</summary>
/// <param name="Headroom">For every ceiling, as a share of the target; not negative.</param>
public sealed record Margin(double Headroom)
{
    /// <summary>A resource that a failed simulation found this busy is <see cref="Tight"/>.</summary>
    private const double Busy = 0.7;

    private static readonly double[] Steps = [0.05, 0.12, 0.3, 1];
    private static readonly string[] OfDisks = [Resources.DiskBandwidth, Resources.StreamDisk];
    private static readonly string[] OfStores = [Resources.Checkpoints, Resources.StoreMerging];

    private static readonly string[] OfNics =
    [
        Resources.LeaderEgress, Resources.LeaderIngress, Resources.OriginEgress, Resources.ValidatorIngress, Resources.StreamEgress,
        Resources.StreamIngress, Resources.HostEgress, Resources.HostIngress,
    ];

    /// <summary>The margin of a first attempt. A resource that is always busy has an endless queue.</summary>
    public static Margin Usual { get; } = new(Steps[0]);

    /// <summary>Resources whose ceilings must lie higher by <see cref="TightFactor"/>.</summary>
    public IReadOnlyList<string> Tight { get; private init; } = [];

    /// <summary>It leaves a resource that was at least 70 % busy at most 60 %.</summary>
    internal static double TightFactor => 1.6;

    /// <summary>The margin for the attempt after a failed one: more of what its simulation found busy, or else more of everything. Null if
    /// there is no larger one.</summary>
    /// <param name="design">The design that failed.</param>
    /// <param name="run">The run in which it failed.</param>
    public Margin? After(ExperimentDefinition design, RunResult run)
    {
        string[] tight = [.. Tight.Union(run.Containers.SelectMany(c => BusyIn(c, design))).Union(run.Storage.StallMs > 0 ? OfStores : [])];
        return tight.Length > Tight.Count ? this with { Tight = tight }
            : Steps.Where(step => step > Headroom).Select(step => this with { Headroom = step }).FirstOrDefault();
    }

    /// <summary>The margin to try if no design has a larger <see cref="Headroom"/>: more of all that money buys. Null if this is
    /// it.</summary>
    public Margin? Generous()
    {
        string[] tight = [.. Tight.Union([.. OfNics, .. Enum.GetValues<NodeRole>().Select(CoresOf), .. OfDisks, .. OfStores])];
        return tight.Length > Tight.Count ? this with { Tight = tight } : null;
    }

    /// <summary>Whether a resource is a NIC.</summary>
    internal static bool IsNic(string resource) => OfNics.Contains(resource);

    /// <summary>The ceiling of the pinned cores of a role.</summary>
    internal static string CoresOf(NodeRole role) =>
        role == NodeRole.Validator ? Resources.ValidatorCpu : role == NodeRole.Business ? Resources.BusinessCpu : Resources.SlimCpu;

    private static IEnumerable<string> BusyIn(ContainerFigures figures, ExperimentDefinition design) =>
    [
        .. design.Deployment.Containers.Where(c => c.Id == figures.Id && figures.CpuUtilisation >= Busy).Select(c => CoresOf(c.Role)),
        .. Math.Max(figures.EgressUtilisation, figures.IngressUtilisation) < Busy ? [] : OfNics,
        .. figures.DiskUtilisation < Busy ? [] : OfDisks,
    ];
}
