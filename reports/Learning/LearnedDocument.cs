using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.Measurement.Learning;
using Aurigraph.Units;

namespace Aurigraph.Reports.Learning;

/// <summary>What was learned from a running network, as JSON. Errors are ratios, and times are in UTC. Unknown and non-finite figures are
/// null.</summary>
public static class LearnedDocument
{
    /// <summary>The value of the field "schema".</summary>
    public const string Schema = "aurigraph.sim/learned/1";

    /// <summary>The document as text, ending with a line feed.</summary>
    /// <param name="learned">What was learned.</param>
    /// <param name="files">Where it was written.</param>
    /// <param name="origin">How the load was read; null if that is unknown.</param>
    public static string Text(LearnedNetwork learned, LearnedFiles files, LoadOrigin? origin = null)
    {
        ArgumentNullException.ThrowIfNull(learned);
        ArgumentNullException.ThrowIfNull(files);
        (double Mean, double Low, double High)? load = LearnedWords.LoadOf(learned);
        return JsonText.Of(LearnedWords.CaveatsOf(learned).AddTo(new JsonObject
        {
            ["schema"] = Schema,
            ["version"] = ProgramRelease.Version,
            ["scenario"] = learned.Scenario,
            ["load"] = new JsonObject
            {
                ["meanTps"] = Number(load?.Mean), ["lowTps"] = Number(load?.Low), ["highTps"] = Number(load?.High),
                ["counter"] = origin?.Counter, ["doubt"] = origin?.Doubt,
            },
            ["verdict"] = LearnedWords.Verdict(learned, origin),
            ["wellDescribed"] = learned.Errors.Count == 0 || origin?.Doubt is not null ? null : learned.IsWellDescribed,
            ["fittedUntil"] = Time(learned.FittedUntil),
            ["errors"] = List(learned.Errors, Of),
            ["costs"] = List(learned.Costs, Of),
            ["open"] = List(learned.Open, text => text),
            ["notes"] = List(learned.Notes, text => text),
            ["files"] = new JsonObject { ["costs"] = files.Costs, ["page"] = files.Page, ["trace"] = files.Trace?.Path },
            ["bridgedSteps"] = files.Trace?.Bridged,
            ["next"] = files.NextCommand,
            ["steps"] = List(learned.Steps, step => new JsonObject
            {
                ["end"] = Time(step.End), ["steady"] = step.IsSteady, ["measured"] = Of(step.Measured), ["projected"] = Of(step.Projected),
            }),
        }));
    }

    private static JsonObject Of(PastError error) => new()
    {
        ["figure"] = error.Figure,
        ["meanAbsolute"] = Number(error.MeanAbsolute),
        ["bias"] = Number(error.Bias),
        ["limit"] = Number(error.Limit),
        ["large"] = error.IsLarge,
    };

    private static JsonObject Of(LearnedCost cost) => new()
    {
        ["key"] = cost.Key,
        ["unit"] = cost.Unit,
        ["value"] = Number(cost.Value),
        ["low"] = Number(cost.Low),
        ["high"] = Number(cost.High),
        ["determined"] = cost.IsDetermined,
        ["mixedWith"] = List(cost.MixedWith, key => key),
    };

    private static JsonObject Of(StepFigures step) => new()
    {
        ["tps"] = Number(step.Tps),
        ["finalityMs"] = Number(step.FinalityMs),
        ["cores"] = Number(step.Cores),
        ["memoryBytes"] = Number(step.MemoryBytes),
    };

    private static JsonArray List<T>(IEnumerable<T> items, Func<T, JsonNode?> node) => new([.. items.Select(node)]);

    private static JsonValue? Number(double? value) => value is { } number && double.IsFinite(number) ? JsonValue.Create(number) : null;

    private static string Time(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.FFF'Z'", CultureInfo.InvariantCulture);
}
