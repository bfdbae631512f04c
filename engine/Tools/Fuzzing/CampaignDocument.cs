using System.Text.Json.Nodes;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Workloads;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing;

/// <summary>Writes the JSON document of <c>fuzz --json</c>. Existing keys must not be removed or change their meaning.</summary>
public static class CampaignDocument
{
    /// <summary>Returns the document as text, with a final newline.</summary>
    /// <param name="result">The result.</param>
    /// <param name="capsules">The file of each failure; empty if none were written.</param>
    /// <param name="caveats">Those of the scenario that was disturbed; none for random scenarios.</param>
    public static string Text(CampaignResult result, IReadOnlyList<string> capsules, Caveats caveats)
    {
        var document = new JsonObject
        {
            ["seeds"] = result.Seeds,
            ["skipped"] = result.Skipped,
            ["seconds"] = Math.Round(result.Seconds, 3),
            ["virtualSeconds"] = Math.Round(result.VirtualSeconds, 3),
            ["failures"] = new JsonArray([.. result.Failures.Select((f, i) => Of(f, capsules.ElementAtOrDefault(i)))]),
            ["resumption"] = new JsonObject
            {
                ["slowSeeds"] = result.Resumptions.SlowSeeds,
                ["longestWait"] = result.Resumptions.LongestWait,
                ["longestSeed"] = result.Resumptions.LongestSeed,
            },
            ["coverage"] = new JsonObject(result.Coverage.Counts.Select(c => KeyValuePair.Create(c.Key, (JsonNode?)c.Value))),
        };
        if (result.BetweenProcesses is { } difference)
        {
            document["failures"]!.AsArray().Add(new JsonObject
            {
                ["property"] = difference.Property,
                ["message"] = difference.Message,
                ["seeds"] = new JsonArray(),
                ["scenario"] = null,
            });
        }
        if (result.Pairs is { } pairs)
            document["pairsNeverMet"] = new JsonArray([.. pairs.NeverMet.Select(pair => (JsonNode)pair)]);
        if (result.Calls is { Outcomes.Count: > 0 } calls)
        {
            document["outcomes"] = new JsonObject(
                calls.Outcomes.Select(counts => KeyValuePair.Create(counts.Kind, (JsonNode?)OutcomeWords.Document(counts))));
            document["warnings"] = new JsonArray([.. calls.Warnings.Select(w => new JsonObject { ["code"] = w.Code, ["text"] = w.Text })]);
        }
        return JsonText.Of(caveats.AddTo(document));
    }

    private static JsonObject Of(Failure failure, string? capsule) => new()
    {
        ["property"] = failure.First.Finding!.Property,
        ["message"] = failure.First.Finding.Message,
        ["seeds"] = new JsonArray([.. failure.Seeds.Select(s => (JsonNode)s)]),
        ["scenario"] = capsule,
    };
}
