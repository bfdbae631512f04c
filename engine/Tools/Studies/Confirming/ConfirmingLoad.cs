using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Studies.Confirming;

/// <summary>A steady load for a design, as a simulation at full size and as a live run in slow motion. All times are at full
/// speed. Pure.</summary>
/// <param name="Design">The design.</param>
/// <param name="Tps">The load at full speed; above 0.</param>
/// <param name="Slowdown">The slowdown of the live run; at least 1.</param>
internal sealed record ConfirmingLoad(ExperimentDefinition Design, double Tps, double Slowdown)
{
    private const double RealWindowSeconds = 80;
    private const double RealWarmupSeconds = 10;
    private const double WindowSecondsMin = 1;
    private const double WindowSecondsMax = 12;
    private const int BatchesMin = 30;

    /// <summary>Two loads of this length leave a quarter of ten minutes for simulations, and for starting and checking nodes.</summary>
    private const double RealSecondsMax = 220;

    /// <summary>The time from one merge of the state store to the next at the knee; 0 if no accounts are on disk.</summary>
    public double MergeSeconds { get; init; }

    /// <summary>Whether the load ends before the store has settled. A new store has each account in one place and nothing to merge, so
    /// it is faster than it will ever be again. If time allows, the warm-up lasts until the first merge, and the window at least half the
    /// way to the second.</summary>
    public bool HasYoungStore => 1.5 * MergeSeconds * Slowdown > RealSecondsMax;

    /// <summary>How long the load of the live run takes.</summary>
    public Duration RealTime => (Warmup + Window) * Slowdown;

    /// <summary>The simulation, which begins with time for an election. A live run waits for its leader.</summary>
    public ExperimentDefinition Simulated =>
        new SteadyLoad(Tps, Warmup, Window) { Quiet = Design.Consensus.ElectionTimeoutMax * 3L }
            .On(Design with { Pauses = null, Workload = Design.Workload with { FailsOver = false } });

    /// <summary>The overrides that turn the scenario into the live run. Clients that fail over would share one thread of the load
    /// driver, which could then be the limit.</summary>
    public string[] Overrides =>
    [
        $"warmup={Warmup}", $"duration={Window}", "drain=0s", "faults=[]", "thresholds=[]", "workload.client.failover=false",
        Invariant($"workload.stages=[{{rate: {Tps:0.###}/s, for: rest}}]"),
        "live.coreShare=1", "live.emulateHardware=true", Invariant($"live.slowdown={Slowdown}"),
    ];

    private double BatchSeconds => (Design.Batching.MaxDelay + Design.Consensus.AppendDelay).Seconds;

    private double SettlingSeconds => HasYoungStore ? 0 : MergeSeconds;

    private Duration Window => Longest(
        Math.Min(SettlingSeconds, (RealSecondsMax / Slowdown) - SettlingSeconds),
        BatchesMin * BatchSeconds,
        Math.Clamp(RealWindowSeconds / Slowdown, WindowSecondsMin, WindowSecondsMax));

    private Duration Warmup => Longest(SettlingSeconds, Window.Seconds / 2, RealWarmupSeconds / Slowdown);

    /// <summary>Whether a run of this load kept up. The end of a short window may cut off one batch.</summary>
    public bool IsSustained(Throughput run) => SteadyState.KeepsUp(run, BatchSeconds / Window.Seconds);

    /// <summary>Whether two runs are limited by the same resource of the same role. Chance decides between containers that are
    /// alike.</summary>
    public bool AreSame(Bottleneck one, Bottleneck other) =>
        string.Equals(one.Name, other.Name, StringComparison.Ordinal) && RolesAt(one.Place).Intersect(RolesAt(other.Place)).Any();

    private IEnumerable<NodeRole> RolesAt(ResourcePlace place) =>
        Design.Deployment.Containers.Where(c => place.IsAt(c.Id, c.Host, c.Nodes)).Select(c => c.Role);

    private static Duration Longest(params double[] seconds) => Duration.FromMilliseconds(Math.Ceiling(seconds.Max() * 1e3));
}
