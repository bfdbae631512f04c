using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Planning;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>What a study recommends, in whole sentences.</summary>
/// <param name="Take">What to take.</param>
/// <param name="Why">Why not the plan that the study is about, or how the chosen one compares.</param>
/// <param name="Conditions">What it gives up, or on what it depends.</param>
/// <param name="Cost">What it costs.</param>
/// <param name="Holds">How long it holds.</param>
/// <param name="Trust">How far to trust it.</param>
internal sealed record Recommendation(string Take, string Why, string Conditions, string Cost, string Holds, string Trust)
{
    /// <summary>The scenario of the recommended design, beside the report.</summary>
    public const string FileName = "recommended.yaml";

    /// <summary>What to change.</summary>
    public IReadOnlyList<PlanChange> Changes { get; init; } = [];

    /// <summary>The questions of a board with their answers; those without an answer are left out.</summary>
    public IEnumerable<(string Question, string Answer)> Answers => new (string Question, string Answer)[]
    {
        ("What it costs", Cost), ("How long it holds", Holds), ("Conditions", Conditions), ("How far to trust it", Trust),
    }.Where(a => a.Answer.Length > 0);

    /// <summary>The recommendation of a study; null if it is incomplete or plans no load.</summary>
    public static Recommendation? Of(StudyView view)
    {
        if (view.Study.Partial || view.Subject is not { Need: > 0 } subject)
            return null;
        if (Chosen(view) is { } chosen)
            return OfPlan(view, subject, chosen);
        return DesignOf(view) is { } design ? OfDesign(view, subject, design)
            : new Recommendation(view.Scenarios.Count > 1 ? "Take none of these plans." : $"Do not roll out {subject.Label}.",
                Falls(view, subject), view.Study.Search?.First.Obstacle is { } obstacle
                    ? $"No design was found that carries the load: {obstacle.Formula}." : "", "", "", Trusted(subject.Capacity, null));
    }

    /// <summary>The best of the plans that carry the load of the subject: a go before a go if, then the cheapest. Null if none
    /// does.</summary>
    public static ScenarioView? Chosen(StudyView view) => view.Scenarios.Where(s => s.Capacity.Sustains(view.Subject!.Need))
        .OrderBy(s => s.Decision.Verdict).ThenBy(PriceOf).FirstOrDefault();

    /// <summary>The design that the search found, for the planned load or for the highest that can be reached; null if there is
    /// none.</summary>
    public static Plan? DesignOf(StudyView view) =>
        view.Study.Search?.Order?.Design ?? view.Study.Search?.Nearest;

    private static double PriceOf(ScenarioView scenario) => PriceTable.Reference.Of(scenario.Capacity.Experiment);

    private static Recommendation OfPlan(StudyView view, ScenarioView subject, ScenarioView chosen)
    {
        bool isGo = chosen.Decision.Verdict == GoVerdict.Go;
        string sustained = NumberFormat.Short(chosen.Capacity.Knee?.Mid ?? StudyView.HighestSustained(chosen.Capacity));
        int conditions = chosen.Decision.Grounds.Count;
        string why = chosen != subject && !subject.Capacity.Sustains(subject.Need) ? Falls(view, subject)
            : isGo ? view.Scenarios.Count > 1 ? "It is the cheapest plan that needs no change." : "It needs no change."
            : $"It has {NumberFormat.WordInside(conditions)} {(conditions == 1 ? "condition" : "conditions")}, named below.";
        return new Recommendation(
            $"Take {chosen.Label}{(isGo ? "" : ", with conditions")}: it sustains {sustained} TPS, and "
                + $"{NumberFormat.Short(subject.Need)} are planned.{EarlyEnd(chosen)}",
            why,
            isGo ? "" : $"{(chosen.Decision.Verdict == GoVerdict.GoIf ? "Go" : "For its own planned load, no:")} {chosen.Reason}.",
            Costs(Billing.Of(chosen.Capacity.Experiment, subject.Need, RulesOf(view))) + Prices(view, chosen),
            chosen.Capacity.Horizon is { } horizon ? $"It {DesignWords.Horizon(horizon)}." : "", Trusted(chosen.Capacity, null))
        {
            Changes = [.. Remedies.Of(chosen)],
        };
    }

    private static Recommendation OfDesign(StudyView view, ScenarioView subject, Plan design)
    {
        string rate = NumberFormat.Short(design.Target.Tps);
        string nodes = NumberFormat.Plural(design.Experiment.Deployment.AllNodes.Count(), "node");
        string p95 = design.Trial is { } trial ? $" at p95 {NumberFormat.Milliseconds(trial.Result.Finality.P95)}" : "";
        string take = view.Study.Search!.Order is not { } order
            ? $"No design was found for {NumberFormat.Short(subject.Need)} TPS that survives the loss of a container; the nearest "
                + $"has {nodes} and carries {rate}{p95} in simulation."
            : OrderWords.Headline(order, view.Study.Search.Rules);
        string loss = DesignWords.Losses(design.Trial) is { Length: > 0 } losses ? $" If a container is lost, {losses}." : "";
        return new Recommendation(take, Falls(view, subject),
            $"It is for {OrderWords.Assumed(design)}. "
                + (design.GivesUp.Count > 0 ? $"Against {subject.Label}, {DesignWords.GivesUp(design)}. " : "")
                + $"{FileName} has all keys.",
            Costs(design.Bill) + Prices(view, null),
            design.Trial?.Horizon is { } horizon ? $"It {DesignWords.Horizon(horizon)}.{loss}" : "", Trusted(subject.Capacity, design))
        {
            Changes = [.. OrderTables.Changes(subject.Capacity.Experiment, design)],
        };
    }

    private static string EarlyEnd(ScenarioView plan) =>
        plan.Capacity.Horizon is { Ends: [var end, ..] } ? $" But after {NumberFormat.Span(end.Seconds)}, {end.Cause}." : "";

    private static PlanRules RulesOf(StudyView view) =>
        new() { Horizon = view.Study.RequiresHorizon ? view.Subject!.Capacity.Horizon?.Horizon : null };

    private static string Costs(Bill bill) =>
        $"{OrderWords.Total(bill)} at {bill.Source}: {OrderWords.Split(bill)}. Not priced: {string.Join(", ", bill.Unpriced)}.";

    private static string Falls(StudyView view, ScenarioView subject)
    {
        string planned = $"the planned {NumberFormat.Short(subject.Need)} TPS";
        string limit = subject.Capacity.Limit is { Kind: LimitKind.Resource, Resources: [var first, ..] }
            ? $", limited by its {CapacityWords.Resource(first.Resource)}" : "";
        string falls = subject.Capacity.Knee is { } knee ? $"sustains only {NumberFormat.Short(knee.Mid)} of {planned}{limit}"
            : subject.Reason;
        double[] others = [.. view.WithKnee.Where(s => s != subject).Select(s => s.Capacity.Knee!.Mid)];
        return $"{subject.Label} {falls}" + (others.Length > 0 && others.Max() < subject.Need
            ? $", and no other plan more than {NumberFormat.Short(others.Max())}." : ".");
    }

    private static string Prices(StudyView view, ScenarioView? except) =>
        view.Scenarios.Where(s => s != except).Take(6).Select(s => $"{s.Label} {NumberFormat.Count(PriceOf(s))}").ToList() is [_, ..] prices
            ? $" For comparison, without the size of disks: {string.Join(", ", prices)}." : "";

    /// <summary>How far to trust the design of a search or, without one, the scenario.</summary>
    private static string Trusted(ScenarioCapacity scenario, Plan? design)
    {
        string scope = Caveats.Of(scenario.Experiment).Scope(
            "It is a projection for this project’s own node; the original software was never measured.");
        return scope + (design is null ? DoubtsAbout(scenario) : DoubtsAbout(design));
    }

    private static string DoubtsAbout(ScenarioCapacity scenario)
    {
        string outside = scenario.Knee is { } knee ? Outside(scenario.Ledger?.Outside(scenario.Experiment, knee.Mid)) : "";
        double need = scenario.Experiment.Workload.PeakRate;
        return scenario.Drawn is { Count: > 0 } drawn && scenario.Sustains(need)
            ? outside + Draws(drawn.Reaching(need), drawn.Count) : outside;
    }

    private static string DoubtsAbout(Plan design)
    {
        string outside = Outside(design.OutsideValidated);
        if (design.Chances is not { } chances)
            return outside;
        string guesses = design.RestsOn is [_, ..] most
            ? $" Confirm these first: {string.Join(", ", most.Take(3).Select(g => $"{g.Input.Path} ({g.Input.Nominal})"))}." : "";
        return outside + Draws(chances.Reached, chances.Draws) + guesses;
    }

    private static string Outside(string? outside) => outside is null ? "" : $" It is {LedgerWords.Outside(outside)}.";

    private static string Draws(int reached, int all)
    {
        string link = reached switch
        {
            0 => "but in",
            _ when 2 * reached < all => "but in only",
            _ => "and in",
        };
        return $" It carries the load with the inputs as stated, {link} {reached} of {all} draws of the uncertain ones.";
    }
}
