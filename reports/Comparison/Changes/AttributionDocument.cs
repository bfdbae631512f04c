using System.Text.Json.Nodes;
using Aurigraph.Units;

namespace Aurigraph.Reports.Comparison.Changes;

/// <summary>What each change gave, as JSON. Times are in milliseconds, sizes in bytes, rates per second. Unknown figures are
/// null.</summary>
public static class AttributionDocument
{
    /// <summary>The value of the field "schema".</summary>
    public const string Schema = "aurigraph.sim/changes/1";

    /// <summary>The document as text, ending with a line feed.</summary>
    public static string Text(ChangeAttribution attribution, IReadOnlyList<ChangeOutcome> outcomes)
    {
        ArgumentNullException.ThrowIfNull(attribution);
        ArgumentNullException.ThrowIfNull(outcomes);
        return JsonText.Of(attribution.Caveats.AddTo(new JsonObject
        {
            ["schema"] = Schema,
            ["headline"] = AttributionText.Headline(attribution),
            ["seeds"] = List(attribution.Seeds, s => s),
            ["a"] = Scenario(attribution.NameA, attribution.A),
            ["b"] = Scenario(attribution.NameB, attribution.B),
            ["difference"] = Effects(f => f.Between(attribution.A, attribution.B)),
            ["changes"] = List(attribution.Ranked, Of),
            ["interaction"] = Effects(attribution.Interaction),
            ["violations"] = List(attribution.Violations, v => v),
            ["rules"] = List(outcomes, o => new JsonObject { ["rule"] = o.Rule.Expression, ["fails"] = o.Applies, ["text"] = o.Text }),
        }));
    }

    private static JsonObject Of(TriedChange change) => new()
    {
        ["keys"] = List(change.Keys, k => k),
        ["needs"] = List(change.Needs, k => k),
        ["from"] = change.From,
        ["to"] = change.To,
        ["sameTrace"] = change.HasSameTrace,
        ["noEffect"] = change.HasNoEffect,
        ["shortfall"] = Shortfall(change.After),
        ["effect"] = Effects(f => f.Between(change.Before, change.After)),
    };

    private static JsonObject Scenario(string name, IReadOnlyList<TriedRun> runs) => new()
    {
        ["scenario"] = name,
        ["figures"] = ByFigure(f => f.Mean(runs)),
        ["shortfall"] = Shortfall(runs),
        ["traceHashes"] = List(runs, r => r.Trace),
    };

    private static string? Shortfall(IReadOnlyList<TriedRun> runs) =>
        runs.Select(r => r.Shortfall?.Word).FirstOrDefault(w => w is not null);

    private static JsonObject Effects(Func<AttributedFigure, PairedDifference?> of) =>
        ByFigure(f => of(f) is { } effect ? new JsonObject { ["mean"] = effect.Mean, ["noise"] = effect.Noise } : null);

    private static JsonObject ByFigure(Func<AttributedFigure, JsonNode?> of) =>
        new(AttributedFigure.All.Select(f => KeyValuePair.Create(f.Field, of(f))));

    private static JsonArray List<T>(IEnumerable<T> items, Func<T, JsonNode?> of) => [.. items.Select(of)];
}
