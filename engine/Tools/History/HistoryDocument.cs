using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.Units;

namespace Aurigraph.History;

/// <summary>Results of a history as JSON. Figures that were not measured are null.</summary>
public static class HistoryDocument
{
    /// <summary>A list of results as text, ending with a line feed.</summary>
    public static string Text(IReadOnlyList<RecordedResult> results)
    {
        ArgumentNullException.ThrowIfNull(results);
        return JsonText.Of(new JsonArray([.. results.Select(Of)]));
    }

    /// <summary>A result with its document as text, ending with a line feed.</summary>
    /// <param name="result">The result.</param>
    /// <param name="document">summary.json or capacity.json.</param>
    public static string Text(RecordedResult result, string document)
    {
        ArgumentNullException.ThrowIfNull(result);
        JsonObject whole = Of(result);
        whole["result"] = JsonNode.Parse(document);
        return JsonText.Of(whole);
    }

    private static JsonObject Of(RecordedResult result) => new()
    {
        ["id"] = result.Id,
        ["date"] = result.At.ToUniversalTime().ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture),
        ["command"] = result.Facts.Command,
        ["scenario"] = result.Facts.Scenario,
        ["mode"] = result.Facts.Mode,
        ["seed"] = result.Facts.Seed,
        ["version"] = result.Facts.Version,
        ["build"] = result.Facts.Build,
        ["exitCode"] = result.Facts.ExitCode,
        ["folder"] = result.Facts.Folder.Length > 0 ? result.Facts.Folder : null,
        ["committedTps"] = result.Figures.CommittedTps,
        ["finalityP95Ms"] = result.Figures.FinalityP95,
        ["finalityP95IsAtLeast"] = result.Figures.FinalityP95IsAtLeast,
        ["kneeTps"] = result.Figures.KneeTps,
        ["tags"] = new JsonArray([.. result.Tags.Select(t => JsonValue.Create(t))]),
    };
}
