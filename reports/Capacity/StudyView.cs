using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Model;

namespace Aurigraph.Reports.Capacity;

/// <summary>A study with the data that all its renderings share: names, styles, decisions, and the scenario that the page is
/// about.</summary>
internal sealed class StudyView
{
    private const int ChartedMax = 8;

    private StudyView(CapacityStudy study, CapacityReportOptions options)
    {
        Study = study;
        Options = options;
        Level = ServiceLevel.Of(study);
        Claims = [.. study.Claims.Select(ClaimRow.Of)];
        IReadOnlyList<SeriesStyle> styles = SeriesStyle.Assign([.. study.Scenarios.Select(s => s.Name)]);
        Scenarios = [.. study.Scenarios.Select((s, i) => new ScenarioView(s, styles[i], Claims))];
    }

    public CapacityStudy Study { get; }

    /// <summary>Information that the study does not contain.</summary>
    public CapacityReportOptions Options { get; }

    /// <summary>The part of the service level that charts show.</summary>
    public ServiceLevel Level { get; }

    /// <summary>All claims.</summary>
    public IReadOnlyList<ClaimRow> Claims { get; }

    /// <summary>Claims about these scenarios in particular, or, if there are none, claims about any network.</summary>
    public IReadOnlyList<ClaimRow> OwnClaims => Claims.Any(c => !c.IsGeneral) ? [.. Claims.Where(c => !c.IsGeneral)] : Claims;

    /// <summary>The scenarios in the requested order.</summary>
    public IReadOnlyList<ScenarioView> Scenarios { get; }

    /// <summary>The view of <see cref="CapacityStudy.Subject"/>.</summary>
    public ScenarioView? Subject => Scenarios.FirstOrDefault(s => ReferenceEquals(s.Capacity, Study.Subject));

    /// <summary>The scenario that the first screen is about: the recommended one, or else the subject.</summary>
    public ScenarioView? Featured => Subject is null ? null : Recommendation.Chosen(this) ?? Subject;

    /// <summary>The design that is recommended in place of the featured scenario; null if there is none.</summary>
    public Advice? Advice => Featured is { } featured ? Advice.For(Study, featured) : null;

    /// <summary>The subject with the settings of its owners' documents, where the catalog has it with smaller ones; otherwise
    /// null.</summary>
    public ExperimentDefinition? Documented => Study.Cases.Select(row => row.AsDocumented).FirstOrDefault(design => design is not null);

    /// <summary>The scenarios that the charts of the first screen have room for, in the requested order.</summary>
    public IReadOnlyList<ScenarioView> Charted => [.. Scenarios.Intersect(Scenarios.OrderBy(s => s != Featured).Take(ChartedMax))];

    /// <summary>All scenarios, the finished ones first.</summary>
    public IEnumerable<ExperimentDefinition> Experiments =>
        Study.Scenarios.Select(s => s.Experiment).Concat(Study.Unfinished.Select(s => s.Experiment));

    /// <summary>The caveats of all scenarios.</summary>
    public Caveats Caveats => Caveats.Of(Experiments);

    public IReadOnlyList<ScenarioView> WithKnee => [.. Scenarios.Where(s => s.Capacity.Knee is not null)];

    public static StudyView Of(CapacityStudy study, CapacityReportOptions options) => new(study, options);

    /// <summary>The titles of the documents that a list of short names refers to. A name may have a section after it.</summary>
    public string Titles(string names) => string.Join("; ", names.Split(", ").Select(name =>
        Study.Sources.FirstOrDefault(s => s.Name == name.Split(' ')[0]) is { } source ? source.Title + name[source.Name.Length..] : name));

    /// <summary>The knee; if the search ended below it, the highest rate that was tried; otherwise 0.</summary>
    public static double Sustained(ScenarioCapacity scenario) =>
        scenario.Knee?.Mid ?? (scenario.Outcome == CapacityOutcome.Unbounded ? HighestSustained(scenario) : 0);

    /// <summary>The highest rate that a probe sustained; 0 when there is none.</summary>
    public static double HighestSustained(ScenarioCapacity scenario) =>
        scenario.Probes.Where(p => p.IsSustained).Select(p => p.Rate).DefaultIfEmpty(0).Max();
}

/// <summary>A scenario with the data that its renderings share.</summary>
internal sealed class ScenarioView
{
    public ScenarioView(ScenarioCapacity capacity, SeriesStyle series, IReadOnlyList<ClaimRow> claims)
    {
        Capacity = capacity;
        Series = series;
        Label = ScenarioLabel.Long(capacity.Name);
        Short = ScenarioLabel.Short(capacity.Name);
        Need = capacity.Experiment.Workload.PeakRate;
        Fullest = capacity.AtSeventyPercent?.MemoryByRole(capacity.Experiment.Deployment).MaxBy(m => (double)m.Peak / Math.Max(1, m.Limit));
        Decision = GoDecision.Of(capacity, Fullest);
        ThroughputClaim = claims.FirstOrDefault(c => c.Scenario == capacity.Name && c.Rate is > 0);
        Ceilings = [.. capacity.Ceilings.Where(c => double.IsFinite(c.Tps)).OrderBy(c => c.Tps)];
    }

    public ScenarioCapacity Capacity { get; }

    public SeriesStyle Series { get; }

    /// <summary>Name for titles.</summary>
    public string Label { get; }

    /// <summary>Name for charts.</summary>
    public string Short { get; }

    /// <summary>Name for a row of a small chart.</summary>
    public string RowName => Label.Length <= 11 ? Label : Short.Length <= 11 ? Short : $"{Short[..4]}…{Short[^6..]}";

    /// <summary>Where a measurement of the knee is expected; null without a knee.</summary>
    public LikelyRange? Likely => Capacity.Likely;

    /// <summary>The range that stands beside its knee: the error of the model on the stated hardware. Null without a knee.</summary>
    public LikelyRange? Error => Likely?.OnStatedHardware ?? Likely;

    /// <summary>The cores that its containers can use together.</summary>
    public double Cores => Capacity.Experiment.Deployment.CoresOf(Capacity.Experiment.Deployment.Containers);

    /// <summary>Highest planned rate; 0 when there is none.</summary>
    public double Need { get; }

    /// <summary>Whether the scenario can be rolled out.</summary>
    public GoDecision Decision { get; }

    /// <summary>The grounds of the decision in words.</summary>
    public string Reason => GoWords.Reason(Decision, Capacity);

    /// <summary>The view of its best settings; null if it has none that were judged.</summary>
    public ScenarioView? AtBest => Capacity.Tuned?.Judged is { } judged ? Of(judged) : null;

    /// <summary>The container that is closest to its memory limit at 70 % of the knee; null without a knee.</summary>
    public RoleMemory? Fullest { get; }

    /// <summary>Free share of that container's memory; null without a knee.</summary>
    public double? Headroom => Fullest is { } f ? 1 - (double)f.Peak / Math.Max(1, f.Limit) : null;

    /// <summary>The first claim about the throughput of this scenario; null when there is none.</summary>
    public ClaimRow? ThroughputClaim { get; }

    /// <summary>Finite ceilings, lowest first.</summary>
    public IReadOnlyList<Ceiling> Ceilings { get; }

    /// <summary>The lowest finite ceiling, which a knee can be compared with; null when there is none.</summary>
    public Ceiling? LowestCeiling => Ceilings.Count > 0 ? Ceilings[0] : null;

    public int Nodes => Capacity.Experiment.Deployment.Containers.Sum(c => c.Nodes.Count);

    /// <summary>The view of a design that comes from this scenario.</summary>
    public ScenarioView Of(ScenarioCapacity variant) => new(variant, Series, []);
}
