using Aurigraph.Capacity.Claims;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Study;

/// <summary>The content of a capacity report: the capacity of several scenarios, compared with the claims about them.</summary>
public sealed record CapacityStudy
{
    /// <summary>One entry per finished scenario, in the order requested.</summary>
    public required IReadOnlyList<ScenarioCapacity> Scenarios { get; init; }

    /// <summary>The other scenarios of a study that was stopped, in the order requested.</summary>
    public IReadOnlyList<UnfinishedScenario> Unfinished { get; init; } = [];

    /// <summary>The conditions that a load must meet to count as sustained, as text.</summary>
    public required string ServiceLevel { get; init; }

    /// <summary>A clause that says why this service level applies; empty when the user stated it or it is the default.</summary>
    public string ServiceLevelReason { get; init; } = "";

    /// <summary>The service level as separate conditions.</summary>
    public required IReadOnlyList<Threshold> Conditions { get; init; }

    /// <summary>Seeds of the search. The knee is that of the first one; the interval covers all of them.</summary>
    public required IReadOnlyList<ulong> Seeds { get; init; }

    /// <summary>Whether every knee was bisected, and not only those in doubt.</summary>
    public bool IsThorough { get; init; }

    /// <summary>Whether the user asked for a search with each seed. A thorough study has those in any case.</summary>
    public bool SearchesEachSeed { get; init; }

    /// <summary>The claims about these scenarios with their verdicts.</summary>
    public required IReadOnlyList<ClaimVerdict> Claims { get; init; }

    /// <summary>Statements of the sources that contradict each other.</summary>
    public required IReadOnlyList<Contradiction> Contradictions { get; init; }

    /// <summary>Simulations and time that the study took.</summary>
    public required StudyEffort Effort { get; init; }

    /// <summary>Version of the program.</summary>
    public required string Version { get; init; }

    /// <summary>The machine that the study ran on.</summary>
    public required MachineEnvironment Environment { get; init; }

    /// <summary>The command that repeats the study.</summary>
    public required string ReplayCommand { get; init; }

    /// <summary>Hash over the traces of all probes, 16 hex digits.</summary>
    public required string TraceHash { get; init; }

    /// <summary>For each scenario, the share of draws in which it sustains the most; empty when there is only one scenario.</summary>
    public IReadOnlyList<DesignShare> BestDesigns { get; init; } = [];

    /// <summary>Whether the user stated the horizon. A scenario that does not hold for it then fails.</summary>
    public bool RequiresHorizon { get; init; }

    /// <summary>The documents that claims and contradictions refer to.</summary>
    public IReadOnlyList<ClaimSource> Sources { get; init; } = [];

    /// <summary>The search for a design, if no scenario sustains the planned load of <see cref="Subject"/>; otherwise null.</summary>
    public PlanAnswer? Search { get; init; }

    /// <summary>The overrides with which that search began, such as the protocol of the clients.</summary>
    public IReadOnlyList<string> SearchedWith { get; init; } = [];

    /// <summary>The steps that follow the best settings of the subject, up to its planned load; at most two.</summary>
    public IReadOnlyList<StepToTarget> Steps { get; init; } = [];

    /// <summary>What the subject would sustain if its user chose otherwise.</summary>
    public IReadOnlyList<StudyCase> Cases { get; init; } = [];

    /// <summary>The usual cases again, calculated with the design that is <see cref="AdvisedFor">advised</see> for the subject in place of
    /// its best settings; empty if none is advised.</summary>
    public IReadOnlyList<StudyCase> AdvisedCases { get; init; } = [];

    /// <summary>Why a scenario sustains another load than the first; null if the study has one scenario, or found no reason.</summary>
    public ScenarioContrast? Contrast { get; init; }

    /// <summary>Name of the scenario with the most claims, which a study that was stopped is about; null for its first scenario.</summary>
    public string? MostClaimed { get; init; }

    /// <summary>The design of <see cref="Search"/> as the text of a scenario; null if there is none.</summary>
    public string? SearchedScenario { get; init; }

    /// <summary>The scenario that the report is about: the one with the most claims among those with a knee. Null without
    /// scenarios.</summary>
    public ScenarioCapacity? Subject =>
        Scenarios.Where(s => s.Knee is not null).OrderByDescending(s => Claims.Count(c => c.Scenario == s.Name)).FirstOrDefault()
        ?? Scenarios.FirstOrDefault(s => s.Outcome == CapacityOutcome.Unbounded) ?? (Scenarios.Count == 0 ? null : Scenarios[0]);

    /// <summary>Whether the study was stopped before it was complete.</summary>
    public required bool Partial { get; init; }

    /// <summary>The one design to advise for a scenario: the one with the highest recommended load on its own hardware, or else one with
    /// a purchase. Null if no design was found that recovers from a restart.</summary>
    public BestSettings? AdvisedFor(ScenarioCapacity scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        StepToTarget[] steps = ReferenceEquals(scenario, Subject) ? [.. Steps.Where(step => step.Design.RecommendedTps > 0)] : [];
        IEnumerable<BestSettings?> own = steps.Where(step => step.Kind == StepKind.Division).Select(step => step.Design);
        return own.Prepend(scenario.Tuned).Where(design => design?.RecommendedTps > 0).MaxBy(design => design!.RecommendedTps)
            ?? steps.FirstOrDefault()?.Design;
    }
}

/// <summary>What a study cost.</summary>
/// <param name="Probes">Number of simulations.</param>
/// <param name="VirtualSeconds">Virtual time simulated.</param>
/// <param name="Seconds">Real time.</param>
/// <param name="Jobs">Simulations that ran in parallel.</param>
public sealed record StudyEffort(int Probes, double VirtualSeconds, double Seconds, int Jobs)
{
    /// <summary>Simulated events by the purpose of their probes. A purpose without probes may be missing.</summary>
    public IReadOnlyDictionary<ProbePurpose, long> Events { get; init; } = new Dictionary<ProbePurpose, long>();
}
