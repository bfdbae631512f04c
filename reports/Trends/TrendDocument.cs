using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.Units;

namespace Aurigraph.Reports.Trends;

/// <summary>A trend as JSON.</summary>
public static class TrendDocument
{
    /// <summary>The document as text, ending with a line feed.</summary>
    public static string Text(Trend trend)
    {
        ArgumentNullException.ThrowIfNull(trend);
        return JsonText.Of(trend.Caveats.AddTo(new JsonObject
        {
            ["schema"] = "aurigraph.sim/trend/1",
            ["scenario"] = trend.Scenario,
            ["metric"] = trend.Metric,
            ["points"] = new JsonArray([.. trend.Points.Select(p => new JsonObject
            {
                ["id"] = p.Id,
                ["date"] = p.At.ToUniversalTime().ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture),
                ["version"] = p.Version,
                ["build"] = p.Build,
                ["seed"] = p.Seed,
                ["value"] = p.Value,
                ["isAtLeast"] = p.IsAtLeast,
            })]),
            ["levels"] = new JsonArray([.. trend.Levels.Select(l => new JsonObject
            {
                ["firstId"] = trend.Points[l.First].Id, ["results"] = l.Count, ["median"] = l.Median, ["isAtLeast"] = l.IsAtLeast,
            })]),
            ["changes"] = new JsonArray([.. trend.Changes.Select(c => JsonValue.Create(c))]),
        }));
    }
}
