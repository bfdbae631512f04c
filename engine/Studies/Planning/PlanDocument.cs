using System.Text.Json.Nodes;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Units;

namespace Aurigraph.Studies.Planning;

/// <summary>Writes the JSON document of <c>plan --json</c>: rates per second, times in milliseconds, prices in euros per month.</summary>
public static class PlanDocument
{
    /// <summary>The document as text, with a final newline.</summary>
    public static string Text(string scenario, string target, Plan plan, IReadOnlyList<VerifiedPlan>? tried)
    {
        JsonObject document = new()
        {
            ["schema"] = "aurigraph.sim/plan/1",
            ["scenario"] = scenario,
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
            ["draws"] = plan.Chances is { } chances
                ? new JsonObject { ["tried"] = chances.Draws, ["reached"] = chances.Reached, ["measureFirst"] = chances.Decides?.Path }
                : null,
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
            ["simulation"] = tried is null ? null : new JsonArray([.. tried.Select(Run)]),
        };
        return JsonText.Of(document);
    }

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

    private static JsonObject Run(VerifiedPlan one) => new()
    {
        ["confirmed"] = one.IsConfirmed,
        ["headroom"] = one.Headroom,
        ["changes"] = Changes(one.Plan),
        ["restsOn"] = new JsonArray([.. one.Plan.RestsOn.Select(Guess)]),
        ["price"] = Price(one.Plan),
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
            ["where"] = one.Result.Bottleneck.Where,
            ["utilisation"] = one.Result.Bottleneck.Utilisation,
        },
        ["missed"] = new JsonArray([.. one.Result.Thresholds.Where(t => !t.Passed).Select(t => JsonValue.Create(t.Expression))]),
        ["traceHash"] = one.Result.TraceHash,
    };
}
