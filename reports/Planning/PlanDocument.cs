using System.Text.Json.Nodes;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Reports.Horizons;
using Aurigraph.Reports.Model;
using Aurigraph.Units;

namespace Aurigraph.Reports.Planning;

/// <summary>Writes the JSON document of <c>plan --json</c>: rates per second, times in milliseconds, prices in euros per month.</summary>
public static class PlanDocument
{
    /// <summary>Name and version of the format.</summary>
    public const string Schema = "aurigraph.sim/plan/1";

    /// <summary>The document as text, with a final newline. The fields at the top are about the first design.</summary>
    /// <param name="answer">What the search found.</param>
    /// <param name="target">Target as the user wrote it.</param>
    public static string Text(PlanAnswer answer, string target)
    {
        Plan plan = answer.First;
        IEnumerable<Plan> tried = answer.Failed.Where(p => p.Aims[0] == plan.Aims[0])
            .Concat(plan.Trial is { IsConfirmed: true } ? [plan] : []);
        JsonObject document = new()
        {
            ["schema"] = Schema,
            ["scenario"] = answer.Scenario.Name,
            ["target"] = new JsonObject
            {
                ["text"] = target,
                ["tps"] = plan.Target.Tps,
                ["conditions"] = new JsonArray([.. plan.Target.Conditions.Select(c => JsonValue.Create(c.Expression))]),
            },
            ["outcome"] = plan switch
            {
                { Outcome: PlanOutcome.AlreadyMet } => "already-met",
                { Outcome: PlanOutcome.Reached } => "reached",
                { Chances: { IsForbidden: false } } => "not-as-stated",
                _ => "forbidden",
            },
            ["survive"] = answer.Rules.Survive is { } unit ? Tolerance.Word(unit) : null,
            ["fixed"] = Texts(answer.Rules.Fixed),
            ["outOfTime"] = answer.IsOutOfTime,
            ["recommendation"] = answer.Order is { } order ? Of(order, answer.Rules) : null,
            ["designs"] = new JsonArray([.. answer.Designs.Select(Design)]),
            ["nearest"] = answer.Nearest is { } nearest ? Design(nearest) : null,
            ["calculatedTps"] = answer.CalculatedTps,
            ["orderableTps"] = answer.HighestOrder?.Target.Tps,
            ["refuted"] = answer.Refuted is { Trial: { } trial } refuted
                ? new JsonObject { ["tps"] = refuted.Target.Tps, ["failure"] = DesignWords.Failure(trial) } : null,
            ["hints"] = Texts([.. answer.Hints.Append(PlanReport.PayingTwice(answer)).OfType<string>(), .. answer.NodeRefusals]),
            ["frontier"] =
                new JsonArray([.. answer.Frontier.Select(p => new JsonObject { ["tps"] = p.Limit?.Tps, ["price"] = p.PricePlanned })]),
            ["draws"] = Draws(plan),
            ["changes"] = Changes(plan),
            ["restsOn"] = new JsonArray([.. plan.RestsOn.Select(Guess)]),
            ["price"] = Price(plan),
            ["highestTpsLow"] = plan.HighestTps?.Low,
            ["highestTpsHigh"] = plan.HighestTps?.High,
            ["outsideValidated"] = plan.OutsideValidated,
            ["finalityFloor"] = new JsonObject { ["p50"] = plan.Floor.Finality(0.5) * 1000, ["p95"] = plan.Floor.Finality(0.95) * 1000 },
            ["ceilings"] = new JsonArray([.. plan.Now.Select(Ceiling)]),
            ["ceilingsPlanned"] = new JsonArray([.. plan.Planned.Select(Ceiling)]),
            ["forbidden"] = plan.Obstacle is { } o
                ? new JsonObject { ["law"] = o.Law, ["resource"] = o.Resource, ["tps"] = o.Limit, ["formula"] = o.Formula,
                    ["condition"] = o.Condition } : null,
            ["simulation"] = answer.IsSimulated ? new JsonArray([.. tried.Select(p => Run(p, p.Trial!))]) : null,
        };
        return JsonText.Of(Caveats.Of(answer.Scenario).AddTo(document));
    }

    private static JsonObject Of(Order order, PlanRules rules) => new()
    {
        ["qualifies"] = order.Qualifies,
        ["shortfall"] = order.Shortfall,
        ["safeTps"] = double.IsFinite(order.Assurance.SafeTps) ? order.Assurance.SafeTps : null,
        ["utilisation"] = Math.Max(order.Assurance.Utilisation, order.Design.Trial?.Busiest.Utilisation ?? 0),
        ["canStopAlone"] = Texts(Tolerance.Indispensable(order.Design.Experiment)),
        ["gateways"] = Texts(order.Design.Experiment.Deployment.Gateways.Select(gateway => gateway.Host)),
        ["risks"] = Texts(OrderRisks.Of(order.Design, rules)),
        ["guessed"] = Texts(order.Design.Ranges.Where(range => range.IsGuess).Select(range => range.Path)),
        ["alternatives"] = new JsonArray([.. order.Releases.Concat(order.Choices)
            .Select(other => new JsonObject { ["option"] = other.Option, ["total"] = other.Total })]),
        ["design"] = Design(order.Design),
    };

    private static JsonObject Design(Plan plan) => new()
    {
        ["aims"] = Texts(plan.Aims.Select(DesignWords.Key)),
        ["tps"] = plan.Target.Tps,
        ["price"] = plan.PricePlanned,
        ["bill"] = BillDocument.Of(plan.Bill),
        ["nodes"] = plan.Experiment.Deployment.AllNodes.Count(),
        ["highestTps"] = plan.Limit?.Tps,
        ["highestTpsLow"] = plan.HighestTps?.Low,
        ["highestTpsHigh"] = plan.HighestTps?.High,
        ["drawnTpsLow"] = plan.DrawnTps?.Low,
        ["drawnTpsHigh"] = plan.DrawnTps?.High,
        ["afterLossTps"] = plan.AfterLoss?.Tps,
        ["bottleneck"] = plan.Limit?.Resource,
        ["givesUp"] = Texts(plan.GivesUp),
        ["changes"] = Changes(plan),
        ["draws"] = Draws(plan),
        ["confirmed"] = plan.Trial?.IsConfirmed,
        ["committedTps"] = plan.Trial?.Result.Throughput.CommittedTps,
        ["finalityP95"] = plan.Trial?.Result.Finality.P95,
        ["horizon"] = plan.Trial?.Horizon is { } horizon ? HorizonDocument.Of(horizon) : null,
        ["snapshot"] = HorizonDocument.SnapshotOf(plan.Snapshot),
        ["losses"] = new JsonArray([.. (plan.Trial?.Losses ?? []).Select(l => new JsonObject
        {
            ["lost"] = l.Lost, ["gapMs"] = l.GapMs, ["recoveryMs"] = l.Recovery.Milliseconds, ["committedTps"] = l.CommittedTps,
            ["unanswered"] = l.Unanswered,
        })]),
    };

    private static JsonArray Texts(IEnumerable<string> texts) => [.. texts.Select(t => JsonValue.Create(t))];

    private static JsonObject? Draws(Plan plan) => plan.Chances is { } chances
        ? new JsonObject { ["tried"] = chances.Draws, ["reached"] = chances.Reached, ["measureFirst"] = chances.Decides?.Path } : null;

    private static JsonArray Changes(Plan plan) =>
        [.. plan.Changes.Select(c => new JsonObject { ["path"] = c.Path, ["from"] = c.From, ["to"] = c.To, ["set"] = c.Setting })];

    private static JsonObject Guess(PlanGuess guess) => new()
    {
        ["input"] = guess.Input.Path, ["value"] = guess.Input.Nominal, ["source"] = guess.Input.Source,
            ["ends"] = new JsonArray(End(guess.One), End(guess.Other)),
    };

    private static JsonObject End(PlanGain end) => new() { ["value"] = end.Value, ["tpsNow"] = end.Now, ["tpsPlanned"] = end.Planned };

    private static JsonObject Price(Plan plan) => new() { ["now"] = plan.PriceNow, ["planned"] = plan.PricePlanned };

    private static JsonObject Ceiling(Ceiling c) => new()
    {
        ["resource"] = c.Resource, ["where"] = c.Where, ["tps"] = c.Tps, ["formula"] = c.Formula, ["law"] = c.Law,
            ["boundsCommits"] = c.BoundsCommits,
        ["keys"] = new JsonArray([.. c.Keys.Select(k => JsonValue.Create(k))]),
    };

    private static JsonObject Run(Plan plan, DesignTrial one) => new()
    {
        ["confirmed"] = one.IsConfirmed,
        ["headroom"] = plan.Headroom,
        ["changes"] = Changes(plan),
        ["restsOn"] = new JsonArray([.. plan.RestsOn.Select(Guess)]),
        ["price"] = Price(plan),
        ["committedTps"] = one.Result.Throughput.CommittedTps,
        ["finality"] = new JsonObject
        {
            ["p50"] = one.Result.Finality.P50,
            ["p95"] = one.Result.Finality.P95,
            ["p99"] = one.Result.Finality.P99,
        },
        ["bottleneck"] = new JsonObject
        {
            ["resource"] = one.Result.Bottleneck.Resource,
            ["part"] = one.Result.Bottleneck.Part,
            ["where"] = one.Result.Bottleneck.Where,
            ["utilisation"] = one.Result.Bottleneck.Utilisation,
        },
        ["missed"] = new JsonArray([.. one.Result.Thresholds.Where(t => !t.Passed).Select(t => JsonValue.Create(t.Expression))]),
        ["failure"] = one.Failure,
        ["traceHash"] = one.Result.TraceHash,
    };
}
