using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>The one design that a report recommends for a scenario that misses its planned load, with its one load.</summary>
/// <param name="Scenario">The scenario as planned.</param>
/// <param name="Design">The design. It recovers from a restart; a design that syncs nothing is not tested for that.</param>
/// <param name="Step">The step that has led to it; null for the best settings.</param>
internal sealed record Advice(ScenarioView Scenario, BestSettings Design, StepToTarget? Step)
{
    /// <summary>The recommended load, transactions per second; above 0.</summary>
    public double Tps => Design.RecommendedTps;

    /// <summary>The file with its scenario at that load; null if none was planned.</summary>
    public string? File => Design.ScenarioText is null ? null
        : Step is { } step ? StepWords.FileOf(step) : SettingsWords.FileOf(Scenario.Capacity.Name);

    /// <summary>The design as it was judged, with the recommended load as its planned one; null if it was not judged.</summary>
    public ScenarioView? Judged => Design.Judged is { Experiment: var design } judged
        ? Scenario.Of(judged with { Experiment = new SteadyLoad(Tps, design.Warmup, design.Duration).On(design) }) : null;

    /// <summary>The second half of the headline.</summary>
    public string Headline
    {
        get
        {
            string means = Step is { Kind: not StepKind.Division } bought ? $"With {StepWords.Thing(bought)}, it"
                : "Set up differently, its hardware";
            return $"{means} can run {(Tps >= Scenario.Need ? "the planned load" : $"{NumberFormat.Count(Tps)} TPS")}.";
        }
    }

    /// <summary>The load, what to change for it, and its margin.</summary>
    public string Sentence => $"{Action} That design sustains up to {NumberFormat.Count(Design.SustainedTps)} TPS"
        + (Design.Judged is { RecoveringTps: null } ? ". No restart was tested, because its nodes do not sync their data."
            : ", but needs a margin to recover from a restart.");

    /// <summary>Everything that the design gives up, and what keeping all validators would cost; empty if it gives up nothing.</summary>
    public string Price => Design.GivesUp.Count == 0 ? ""
        : $"{SettingsWords.GivesUp(Design)} {SettingsWords.AllValidators(Scenario)}".TrimEnd();

    /// <summary>The load and the main changes, for a terminal.</summary>
    public string Brief
    {
        get
        {
            string nodes = Fewer is [_, ..] fewer ? $" on {LoadWords.List(fewer)}" : "";
            string state = MovesBalances ? ", with balances in memory" : "";
            return nodes.Length + state.Length == 0 ? Action : $"Run {NumberFormat.Count(Tps)} TPS{nodes}{state}.";
        }
    }

    /// <summary>The one thing given up that can rule the design out, as a sentence after a space; empty if there is none.</summary>
    public string Restriction => MovesBalances ? " Transactions can then use only balances." : "";

    /// <summary>What must be true before the design is rolled out, beginning with "if"; null if nothing must.</summary>
    public string? Conditions => Judged is { Decision.Verdict: GoVerdict.GoIf } judged ? judged.Reason : null;

    private bool MovesBalances => Scenario.Capacity.Experiment.Storage.IsOnDisk && !Design.Experiment.Storage.IsOnDisk;

    private string Action
    {
        get
        {
            string[] changes =
            [
                .. SettingsWords.Phrases(Scenario.Capacity.Experiment, Design.Experiment),
                .. Step is { } step ? [StepWords.Thing(step)] : Array.Empty<string>(),
            ];
            return $"Run {NumberFormat.Count(Tps)} TPS with {LoadWords.List([.. changes.DefaultIfEmpty("other settings")])}.";
        }
    }

    private string[] Fewer =>
    [
        .. from role in Enum.GetValues<NodeRole>()
           let counts = (Now: Nodes(Design.Experiment, role), Before: Nodes(Scenario.Capacity.Experiment, role))
           where counts.Now < counts.Before && role != NodeRole.Business
           select $"{counts.Now} of {counts.Before} {(role == NodeRole.Validator ? "validators" : "slim nodes")}",
    ];

    /// <summary>The advice for a scenario; null if it needs none, or the study has found none.</summary>
    public static Advice? For(CapacityStudy study, ScenarioView scenario) => study.AdvisedFor(scenario.Capacity) is { } design
        ? new Advice(scenario, design, study.Steps.FirstOrDefault(step => ReferenceEquals(step.Design, design))) : null;

    private static int Nodes(ExperimentDefinition design, NodeRole role) => design.Deployment.Nodes(role).Count();
}
