using Aurigraph.Capacity.Accuracy;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Study;

/// <summary>The load that one scenario sustains, and what limits it.</summary>
public sealed record ScenarioCapacity
{
    /// <summary>The scenario. Its own load does not affect the result.</summary>
    public required ExperimentDefinition Experiment { get; init; }

    /// <summary>Whether there is a knee, or why not.</summary>
    public required CapacityOutcome Outcome { get; init; }

    /// <summary>The outcome in one sentence, with its numbers.</summary>
    public required string Remark { get; init; }

    /// <summary>The highest sustained rate; null unless the outcome is <see cref="CapacityOutcome.Sustained"/>.</summary>
    public required KneeEstimate? Knee { get; init; }

    /// <summary>The seeds with which the knee was simulated beside the scenario's own.</summary>
    public IReadOnlyList<ulong> OtherSeeds { get; init; } = [];

    /// <summary>If rare calls leave the loads above the knee undecided: the lowest load that failed, transactions per second. The
    /// <see cref="Remark"/> then gives the reason. Otherwise null.</summary>
    public double? UndecidedUpTo { get; init; }

    /// <summary>Whether rare calls end its load well below every ceiling. The short runs that rank settings do not see such a
    /// limit.</summary>
    public bool IsLimitedByCalls => UndecidedUpTo is not null && Limit?.Kind == LimitKind.ServiceLevel;

    /// <summary>A full run at 70 % of the knee; null without a knee.</summary>
    public required LoadPoint? AtSeventyPercent { get; init; }

    /// <summary>A full run at the knee; null without a knee.</summary>
    public required LoadPoint? AtKnee { get; init; }

    /// <summary>The closed-form ceilings, lowest first.</summary>
    public required IReadOnlyList<Ceiling> Ceilings { get; init; }

    /// <summary>The bottleneck at the knee; null without a knee.</summary>
    public required KneeLimit? Limit { get; init; }

    /// <summary>How much the knee rises with a quarter more of each resource, largest gain first. Empty if the bottleneck was
    /// taken from the ceilings.</summary>
    public required IReadOnlyList<RelaxationGain> Gains { get; init; }

    /// <summary>The inputs that move the knee most, largest effect first; at most three.</summary>
    public required IReadOnlyList<InputEffect> Inputs { get; init; }

    /// <summary>Longest time without finality, in milliseconds, when a validator container dies at 70 % of the knee. Null when not tested;
    /// infinite when finality never returned.</summary>
    public required double? ContainerLossGapMs { get; init; }

    /// <summary>Whether retries keep the network overloaded after an outage at the planned rate; null if clients wait for ever or no rate
    /// is planned.</summary>
    public RetryOverload? RetryOverload { get; init; }

    /// <summary>The load at which all nodes catch up after a restart of the leader, transactions per second; at most the planned load.
    /// It is 0 if they did so at no load that was tried, and null if no restart was tried.</summary>
    public double? RecoveringTps { get; init; }

    /// <summary>The condition under which its nodes keep up; null without a knee. It limits the median of their lag, so that it also
    /// holds in a run with a restart from which they recover.</summary>
    public Threshold? CaughtUp => AtKnee is { } point ? RestartTrial.CaughtUp(point.Result, "p50") : null;

    /// <summary>The knee as a round figure that is at most 2.5 % lower, but not below a planned load that it sustains; null without a
    /// knee.</summary>
    public double? RoundedTps => Knee is not { Mid: > 0 and double knee } ? null
        : Math.Max(SteadyLoad.RoundedDown(knee), Experiment.Workload.PeakRate <= knee ? Experiment.Workload.PeakRate : 0);

    /// <summary>How long the planned load holds if it is sustained, and otherwise the highest load that is; null if none is.</summary>
    public HorizonVerdict? Horizon { get; init; }

    /// <summary>The cheapest change that helps, in one sentence; null when none was searched for.</summary>
    public required string? CheapestChange { get; init; }

    /// <summary>Where a measurement of the knee is expected, with the user's choices as stated; null without a knee.</summary>
    public LikelyRange? Likely { get; init; }

    /// <summary>What its hardware sustains with the best settings; null if it needs none, or none help.</summary>
    public BestSettings? Tuned { get; init; }

    /// <summary>What real processes made of the knee; null if they were not asked to.</summary>
    public LiveConfirmation? Confirmation { get; init; }

    /// <summary>Whether it misses its planned load, or sustains no load at all.</summary>
    public bool NeedsBetterSettings => Knee is { } knee ? knee.Mid < Experiment.Workload.PeakRate : Outcome != CapacityOutcome.Unbounded;

    /// <summary>What has to be switched off, step by step, and the load sustained after each step; empty when not requested.</summary>
    public required IReadOnlyList<ClaimModeAnswer> ClaimMode { get; init; }

    /// <summary>Every simulation of the search, by rising rate.</summary>
    public required IReadOnlyList<Probe> Probes { get; init; }

    /// <summary>Curves other than finality against load. A growing state adds the highest load against the ledger's age, and a
    /// thorough study adds more.</summary>
    public required IReadOnlyList<CapacityCurve> Curves { get; init; }

    /// <summary>The capacity over draws of all uncertain inputs; null when no input is uncertain or draws were not requested.</summary>
    public DrawnCapacity? Drawn { get; init; }

    /// <summary>The known errors of the model, which the intervals include; null if the costs are not those of this node.</summary>
    public ErrorLedger? Ledger { get; init; }

    /// <summary>Why the knee was bisected although the study was not thorough, as a clause; null if it was measured, or if the study was
    /// thorough.</summary>
    public string? FallbackReason { get; init; }

    /// <summary>Name of the scenario.</summary>
    public string Name => Experiment.Name;

    /// <summary>Whether it sustains a rate with the inputs as stated.</summary>
    /// <param name="tps">Transactions per second.</param>
    public bool Sustains(double tps) =>
        Knee is { } knee ? knee.Mid >= tps : Outcome == CapacityOutcome.Unbounded && Probes.Any(p => p.IsSustained && p.Rate >= tps);
}

/// <summary>Whether retries keep a network overloaded after an outage.</summary>
/// <param name="Longest">The longest outage that was tried.</param>
/// <param name="Fatal">The shortest outage after which the network stays overloaded; null if it survives the longest.</param>
public sealed record RetryOverload(Units.Duration Longest, Units.Duration? Fatal);

/// <summary>Whether a scenario has a knee.</summary>
public enum CapacityOutcome
{
    /// <summary>There is a knee. Below it, the service level holds.</summary>
    Sustained,

    /// <summary>A container needs more memory than its limit before the first transaction.</summary>
    DoesNotFit,

    /// <summary>Even an idle system misses the service level.</summary>
    MissesWhenIdle,

    /// <summary>No probe reached a steady state within the longest allowed window.</summary>
    NotSteady,

    /// <summary>The service level held up to the highest rate tried, so the knee is above it.</summary>
    Unbounded,
}

/// <summary>The highest sustained rate with its intervals, in transactions per second.</summary>
/// <param name="Low">5th percentile over draws of all uncertain inputs and the error of the model.</param>
/// <param name="Mid">With the inputs as stated and the first seed.</param>
/// <param name="High">95th percentile over the same.</param>
/// <param name="SeedLow">Lowest over all seeds, with the inputs as stated.</param>
/// <param name="SeedHigh">Highest over all seeds, with the inputs as stated.</param>
public sealed record KneeEstimate(double Low, double Mid, double High, double SeedLow, double SeedHigh);

/// <summary>A run at one load.</summary>
/// <param name="Rate">Offered transactions per second.</param>
/// <param name="Result">The measurements of the run.</param>
public sealed record LoadPoint(double Rate, RunResult Result)
{
    /// <summary>For each role, the container that came closest to its memory limit. Ordered by role.</summary>
    public IReadOnlyList<RoleMemory> MemoryByRole(Deployment deployment) =>
        [.. deployment.Containers.GroupBy(c => c.Role).OrderBy(g => g.Key).Select(g =>
        {
            ContainerFigures fullest = g.Select(c => Result.Containers.First(f => f.Id == c.Id))
                .MaxBy(f => (double)f.MemoryPeak / f.MemoryLimit)!;
            return new RoleMemory(g.Key, fullest.Id, fullest.MemoryPeak, fullest.MemoryLimit);
        })];
}

/// <summary>The container of a role that came closest to its memory limit.</summary>
/// <param name="Role">The role.</param>
/// <param name="Container">ID of the container.</param>
/// <param name="Peak">Peak memory, bytes.</param>
/// <param name="Limit">Memory limit, bytes.</param>
public sealed record RoleMemory(Units.NodeRole Role, string Container, long Peak, long Limit);

/// <summary>How much the knee rises with more of one resource, or of several together.</summary>
/// <param name="Resources">Their names, as in the ceilings; at least one.</param>
/// <param name="Factor">How much larger the resource is, for example 1.25. Whole cores can make it larger than requested.</param>
/// <param name="Knee">The knee with the larger resource, transactions per second.</param>
/// <param name="Gain">Relative rise of the knee: 0.24 for 24 %.</param>
public sealed record RelaxationGain(IReadOnlyList<string> Resources, double Factor, double Knee, double Gain)
{
    /// <summary>The names, joined by " + ".</summary>
    public string Resource => string.Join(" + ", Resources);
}

/// <summary>How far one input moves the knee within its uncertainty.</summary>
/// <param name="Input">Key of the scenario or of the cost table.</param>
/// <param name="Value">The stated value with its unit.</param>
/// <param name="Uncertainty">Relative uncertainty: 0.25 for 25 %.</param>
/// <param name="KneeWhenDear">The knee at the most expensive end of the range, transactions per second.</param>
/// <param name="KneeWhenCheap">The knee at the cheapest end of the range, transactions per second.</param>
public sealed record InputEffect(string Input, string Value, double Uncertainty, double KneeWhenDear, double KneeWhenCheap)
{
    /// <summary>The range of the input in words; empty when <see cref="Uncertainty"/> describes it.</summary>
    public string Span { get; init; } = "";

    /// <summary>What the key belongs to, when its path contains only an index; otherwise empty.</summary>
    public string Owner { get; init; } = "";

    /// <summary>Whether both knees were simulated. Otherwise they were scaled by the lowest ceilings.</summary>
    public bool IsSimulated { get; init; }
}

/// <summary>A step of the claim mode.</summary>
/// <param name="Text">What is switched off, including the steps before.</param>
/// <param name="Knee">The sustained load after this step; null when no load is sustained, or the step was not simulated.</param>
public sealed record ClaimModeAnswer(string Text, double? Knee);

/// <summary>One simulation of a search.</summary>
/// <param name="Rate">Offered transactions per second.</param>
/// <param name="Seed">Seed of the simulation.</param>
/// <param name="WindowSeconds">Length of the window that was evaluated.</param>
/// <param name="CommittedTps">Final transactions per second in that window.</param>
/// <param name="Finality">Finality in that window.</param>
/// <param name="IsSustained">Whether the load was sustained and the service level held.</param>
/// <param name="Reason">Why it was not sustained; empty when it was.</param>
public sealed record Probe(
    double Rate, ulong Seed, double WindowSeconds, double CommittedTps, Distribution Finality, bool IsSustained, string Reason)
{
    /// <summary>How the system coped with the load.</summary>
    public SteadyOutcome Outcome { get; init; }

    /// <inheritdoc cref="SteadyVerdict.KeptUpTps"/>
    public double? KeptUpTps { get; init; }

    /// <summary>Seconds until a buffer or limit is full at this load; null when nothing fills up.</summary>
    public double? HoldsForSeconds { get; init; }

    /// <summary>Trace of the evaluated run, 16 hex digits.</summary>
    public string TraceHash { get; init; } = "";
}

/// <summary>A curve of one figure against another.</summary>
public sealed record CapacityCurve
{
    /// <summary>Identifies the curve: <c>validators</c>, <c>cores</c>, <c>batch-age</c>, <c>rtt</c> and so on.</summary>
    public required string Name { get; init; }

    /// <summary>The quantity on the horizontal axis, with its unit.</summary>
    public required string InputLabel { get; init; }

    /// <summary>The quantity on the vertical axis, with its unit.</summary>
    public required string OutputLabel { get; init; }

    /// <summary>The points, by rising X.</summary>
    public required IReadOnlyList<CurvePoint> Points { get; init; }

    /// <summary>The fitted law; null when none was fitted.</summary>
    public required CurveFit? Fit { get; init; }

    /// <summary>The load under which the curve was derived, in transactions per second; null if it depends on none.</summary>
    public double? Level { get; init; }
}

/// <summary>A point of a curve.</summary>
/// <param name="X">Input.</param>
/// <param name="Y">Output; null when no load was sustained there.</param>
public sealed record CurvePoint(double X, double? Y);

/// <summary>A law fitted to a curve.</summary>
/// <param name="Formula">The formula with its fitted numbers.</param>
/// <param name="Points">Points of the law over the drawn range, which may exceed the simulated range.</param>
/// <param name="ReliableUpTo">The largest input for which the law is reliable; the line is dashed beyond it.</param>
/// <param name="Band">Relative half width of the 95 % band; null when the residuals are not random.</param>
public sealed record CurveFit(string Formula, IReadOnlyList<CurvePoint> Points, double ReliableUpTo, double? Band);
