using System.Text.Json.Nodes;
using Aurigraph.Units;

namespace Aurigraph.Reports.Comparison.Builds;

/// <summary>A comparison of two builds as JSON.</summary>
public static class BuildDocument
{
    /// <summary>The document as text, ending with a line feed.</summary>
    public static string Text(BuildComparison comparison)
    {
        ArgumentNullException.ThrowIfNull(comparison);
        IReadOnlyList<BuildFigure> figures = comparison.Figures;
        return JsonText.Of(new JsonObject
        {
            ["schema"] = "aurigraph.sim/builds/1",
            ["other"] = comparison.Program,
            ["figures"] = new JsonArray([.. figures.Select(Of)]),
            ["rules"] = new JsonArray([.. comparison.Rules.Zip(comparison.Outcomes, (rule, outcome) => new JsonObject
            {
                ["rule"] = rule.Expression, ["fails"] = !outcome.Holds, ["text"] = outcome.Finding,
            })]),
            ["runs"] = new JsonArray([.. comparison.Runs.Select(run => Of(run, figures))]),
        });
    }

    private static JsonObject Of(BuildFigure figure) => new()
    {
        ["metric"] = figure.Metric,
        ["other"] = figure.Ratio?.Other,
        ["this"] = figure.Ratio?.Own,
        ["ratio"] = figure.Ratio?.Estimate,
        ["low"] = figure.Ratio?.Low,
        ["high"] = figure.Ratio?.High,
        ["finding"] = figure.Finding,
    };

    private static JsonObject Of(BuildRun run, IReadOnlyList<BuildFigure> figures) => new()
    {
        ["build"] = run.IsOfThisBuild ? "this" : "other",
        ["machineSpeed"] = run.Speed?.Relative,
        ["stolenShare"] = run.Speed?.StolenShare,
        ["figures"] = new JsonObject(figures.Select(f => KeyValuePair.Create<string, JsonNode?>(f.Metric, run.Figure(f.Metric)))),
    };
}
