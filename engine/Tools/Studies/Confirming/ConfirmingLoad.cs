using Aurigraph.Capacity.Search;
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

    /// <summary>How long the load of the live run takes.</summary>
    public Duration RealTime => (Warmup + Window) * Slowdown;

    /// <summary>The simulation, which begins with time for an election. A live run waits for its leader.</summary>
    public ExperimentDefinition Simulated =>
        new SteadyLoad(Tps, Warmup, Window) { Quiet = Design.Consensus.ElectionTimeoutMax * 3L }.On(Design with { Pauses = null });

    /// <summary>The overrides that turn the scenario into the live run.</summary>
    public string[] Overrides =>
    [
        $"warmup={Warmup}", $"duration={Window}", "drain=0s", "faults=[]", "thresholds=[]",
        Invariant($"workload.stages=[{{rate: {Tps:0.###}/s, for: rest}}]"),
        "live.coreShare=1", "live.emulateHardware=true", Invariant($"live.slowdown={Slowdown}"),
    ];

    private double BatchSeconds => (Design.Batching.MaxDelay + Design.Consensus.AppendDelay).Seconds;

    private Duration Window =>
        Rounded(Math.Max(BatchesMin * BatchSeconds, Math.Clamp(RealWindowSeconds / Slowdown, WindowSecondsMin, WindowSecondsMax)));

    private Duration Warmup => Rounded(Math.Max(Window.Seconds / 2, RealWarmupSeconds / Slowdown));

    /// <summary>Whether a run of this load kept up. The end of a short window may cut off one batch.</summary>
    public bool IsSustained(Throughput run) => run.Rejected <= LoadShares.RefusedMax * run.Submitted
        && run.CommittedTps >= (LoadShares.Carried - (BatchSeconds / Window.Seconds)) * run.OfferedTps;

    /// <summary>Whether two runs are limited by the same resource of the same role. Chance decides between containers that are
    /// alike.</summary>
    public bool AreSame(Bottleneck one, Bottleneck other) =>
        string.Equals(one.Name, other.Name, StringComparison.Ordinal) && RolesAt(one.Where).Intersect(RolesAt(other.Where)).Any();

    private IEnumerable<NodeRole> RolesAt(string place) => Design.Deployment.Containers
        .Where(c => c.Nodes.Select(node => node.ToString()).Append(c.Id).Append(c.Host)
            .Contains(place.Split(' ')[^1], StringComparer.Ordinal))
        .Select(c => c.Role);

    private static Duration Rounded(double seconds) => Duration.FromMilliseconds(Math.Ceiling(seconds * 1e3));
}
