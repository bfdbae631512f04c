using System.Text.Json.Nodes;
using Aurigraph.Units;

namespace Aurigraph.Reports.Comparison;

/// <summary>A comparison as JSON. Missing and non-finite numbers are null.</summary>
public static class ComparisonDocument
{
    /// <summary>The document as text, ending with a line feed.</summary>
    public static string Text(ResultComparison comparison, IReadOnlyList<ChangeOutcome> outcomes)
    {
        ArgumentNullException.ThrowIfNull(comparison);
        ArgumentNullException.ThrowIfNull(outcomes);
        return JsonText.Of(new JsonObject
        {
            ["schema"] = "aurigraph.sim/comparison/1",
            ["a"] = comparison.A.Path,
            ["b"] = comparison.B.Path,
            ["verdict"] = outcomes.Count == 0 ? null : outcomes.Any(o => o.Applies) ? "FAIL" : "ok",
            ["notes"] = new JsonArray([.. comparison.Notes.Concat(comparison.Caveats.Sentences).Select(n => JsonValue.Create(n))]),
            ["figures"] = new JsonArray([.. comparison.Figures.Select(f => new JsonObject
            {
                ["scenario"] = f.Scenario.Length > 0 ? f.Scenario : null,
                ["metric"] = f.Metric,
                ["a"] = Number(f.A),
                ["b"] = Number(f.B),
                ["aIsAtLeast"] = f.IsAtLeastA,
                ["bIsAtLeast"] = f.IsAtLeastB,
                ["change"] = f.IsExact ? Number(f.Relative) : null,
                ["noise"] = Number(f.Noise),
            })]),
            ["words"] = new JsonArray(
                [.. comparison.Words.Select(w => new JsonObject { ["name"] = w.Name, ["a"] = w.A, ["b"] = w.B })]),
            ["rules"] = new JsonArray([.. outcomes.Select(o => new JsonObject
            {
                ["rule"] = o.Rule.Expression, ["fails"] = o.Applies, ["text"] = o.Text,
            })]),
        });
    }

    private static JsonNode? Number(double? value) => value is { } number && double.IsFinite(number) ? JsonValue.Create(number) : null;
}
