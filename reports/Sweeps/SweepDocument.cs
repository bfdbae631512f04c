using System.Text.Json.Nodes;
using Aurigraph.Experiment.Sweeps;
using Aurigraph.Units;

namespace Aurigraph.Reports.Sweeps;

/// <summary>Builds sweep.json, the machine-readable result of a sweep.</summary>
public static class SweepDocument
{
    /// <summary>The value of the field "schema".</summary>
    public const string Schema = "aurigraph.sim/sweep-result/1";

    /// <summary>The document as text, ending with a line feed.</summary>
    public static string Text(SweepResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        SweepPlan plan = result.Plan;
        return JsonText.Of(result.Caveats.AddTo(new JsonObject
        {
            ["schema"] = Schema,
            ["name"] = plan.Name,
            ["description"] = plan.Description,
            ["scenario"] = plan.Scenario,
            ["version"] = result.Build.Split('+')[0],
            ["commit"] = ProgramRelease.Commit,
            ["build"] = result.Build,
            ["partial"] = result.IsPartial,
            ["keys"] = List(plan.Keys, k => new JsonObject { ["path"] = k.Path, ["unit"] = k.Unit }),
            ["figures"] = List(plan.Figures, f => JsonValue.Create(f)),
            ["effects"] = List(plan.Figures.SelectMany(f => MainEffect.Of(result, f)), Of),
            ["pareto"] = new JsonObject
            {
                ["goals"] = List(plan.Pareto, g => JsonValue.Create($"{(g.IsMaximised ? "max" : "min")} {g.Metric}")),
                ["front"] = List(ParetoFront.Of(result).Best, p => JsonValue.Create(p.Run.Combination)),
            },
            ["runs"] = List(result.Runs, r => Of(r, plan)),
            ["unchanged"] = List(result.Unchanged, r => Of(r, plan)),
            ["rows"] = List(RowEffect.Of(result), r => Of(r, plan)),
            ["warnings"] = List(SweepText.Warnings(result), w => JsonValue.Create(w)),
        }));
    }

    private static JsonObject Of(MainEffect effect) => new()
    {
        ["figure"] = effect.Figure,
        ["key"] = effect.Key.Path,
        ["size"] = effect.Size,
        ["levels"] = List(effect.Levels,
            l => new JsonObject { ["value"] = l.Name, ["runs"] = l.Points.Count, ["mean"] = l.Mean, ["isAtLeast"] = l.IsAtLeast }),
    };

    private static JsonObject Of(RowEffect row, SweepPlan plan) => new()
    {
        ["combination"] = row.Pairs[0].Changed.Run.Combination,
        ["sameTrace"] = row.HasSameTrace,
        ["changes"] = List(plan.Figures, figure => new JsonObject
        {
            ["figure"] = figure,
            ["unchanged"] = row.Before(figure),
            ["difference"] = row.Difference(figure)?.Mean,
            ["noise"] = row.Difference(figure)?.Noise,
        }),
    };

    private static JsonObject Of(SweptRun run, SweepPlan plan) => new()
    {
        ["run"] = run.Number,
        ["combination"] = run.Run.Combination,
        ["values"] = new JsonObject(plan.Keys.Zip(run.Run.Values, (key, value) => KeyValuePair.Create(key.Path, (JsonNode?)value?.Text))),
        ["seed"] = run.Run.Seed,
        ["job"] = run.Job,
        ["figures"] = new JsonObject(plan.Metrics.Select(f => KeyValuePair.Create(f, (JsonNode?)run.Figure(f)))),
        ["lowerBounds"] = List(plan.Metrics.Where(run.IsAtLeast), f => JsonValue.Create(f)),
        ["shortfall"] = run.Shortfall?.Word,
        ["failedThresholds"] = run.FailedThresholds,
        ["violations"] = List(run.Violations, v => JsonValue.Create(v)),
    };

    private static JsonArray List<T>(IEnumerable<T> items, Func<T, JsonNode?> of) => [.. items.Select(of)];
}
