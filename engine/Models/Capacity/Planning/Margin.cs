using System.Collections.Immutable;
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

    /// <summary>The room of a recommendation for what nobody knows, as a factor of the rate; at least 1. Unlike
    /// <see cref="Headroom"/>, it does not tighten the limit on finality.</summary>
    public double Factor { get; init; } = 1;

    /// <summary>A design starts from no class of disk with longer syncs.</summary>
    public double SyncSecondsMax { get; init; } = double.PositiveInfinity;

    /// <summary>The batches of a design wait less than this.</summary>
    public double BatchSecondsBelow { get; init; } = double.PositiveInfinity;

    /// <summary>The fewest nodes of a role that a design may have.</summary>
    internal ImmutableDictionary<NodeRole, int> NodesMin { get; private init; } = ImmutableDictionary<NodeRole, int>.Empty;

    /// <summary>The multiple of the target that every ceiling must reach.</summary>
    public double Multiple => Factor * (1 + Headroom);

    /// <summary>It leaves a resource that was at least 70 % busy at most 60 %.</summary>
    internal static double Relief => 1.6;

    /// <summary>The multiple of the rate that tight resources must carry. <see cref="Factor"/> gives most of that relief already.</summary>
    internal double TightFactor => Math.Max(1.15, Relief / Factor);

    /// <summary>The margin for the attempt after a failed one: more of what its simulation found busy, or else more of everything. Null if
    /// there is no larger one.</summary>
    /// <param name="design">The design that failed.</param>
    /// <param name="run">The run in which it failed.</param>
    public Margin? After(ExperimentDefinition design, RunResult run)
    {
        string[] tight = [.. Tight.Union(run.Containers.SelectMany(c => BusyIn(c, design))).Union(run.Storage.StallMs > 0 ? OfStores : [])];
        return tight.Length > Tight.Count ? this with { Tight = tight } : Roomier();
    }

    /// <summary>The margin with the next larger <see cref="Headroom"/>; null if there is none.</summary>
    public Margin? Roomier() => Steps.Where(step => step > Headroom).Select(step => this with { Headroom = step }).FirstOrDefault();

    /// <summary>The margin to try if no design has a larger <see cref="Headroom"/>: more of all that money buys. Null if this is
    /// it.</summary>
    public Margin? Generous()
    {
        string[] tight = [.. Tight.Union([.. OfNics, .. Enum.GetValues<NodeRole>().Select(CoresOf), .. OfDisks, .. OfStores])];
        return tight.Length > Tight.Count ? this with { Tight = tight } : null;
    }

    /// <summary>The margin after a run in which an event loop was too busy: half as many nodes of its role again. A loss deals subscribers
    /// and clients less evenly than ceilings assume, and no hardware relieves one thread. Null if that was not the cause, or is this
    /// margin already.</summary>
    /// <param name="design">The design that failed.</param>
    /// <param name="busiest">Its busiest resource.</param>
    /// <param name="utilisationMax">The share that it may use.</param>
    public Margin? Relieving(ExperimentDefinition design, Bottleneck busiest, double utilisationMax)
    {
        if (busiest.Name != Resources.EventLoop || busiest.Utilisation <= utilisationMax
            || !NodeId.TryParse(busiest.Where, out NodeId node))
            return null;
        int more = Math.Max(2, design.Deployment.Nodes(node.Role).Count() * 3 / 2);
        return more > NodesMin.GetValueOrDefault(node.Role) ? this with { NodesMin = NodesMin.SetItem(node.Role, more) } : null;
    }

    /// <summary>The margin with more of all cores.</summary>
    public Margin WithSpareCores() => this with { Tight = [.. Tight.Union(Enum.GetValues<NodeRole>().Select(CoresOf))] };

    /// <summary>Whether a design has the nodes and the batches that this margin asks for.</summary>
    internal bool Allows(ExperimentDefinition design) => design.Batching.MaxDelay.Seconds < BatchSecondsBelow
        && NodesMin.All(least => design.Deployment.Nodes(least.Key).Count() >= least.Value);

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
