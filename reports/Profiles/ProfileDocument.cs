using System.Text.Json;
using System.Text.Json.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;

namespace Aurigraph.Reports.Profiles;

/// <summary>The field <c>profile</c> of summary.json.</summary>
internal static class ProfileDocument
{
    /// <summary>The field; null if the run has measured nothing.</summary>
    public static JsonObject? Of(RunResult result)
    {
        IReadOnlyList<WorkShare> uses = result.Profile.UseOf(result.Bottleneck)?.Shares ?? [];
        WaitProfile waits = result.Profile.Transactions;
        return uses.Count + waits.Bands.Count == 0 ? null : new JsonObject
        {
            ["uses"] = new JsonArray([.. uses.Select(use => new JsonObject { ["work"] = NameOf(use.Work), ["share"] = use.Share })]),
            ["median"] = new JsonArray([.. waits.Median.Select(Of)]),
            ["slowest"] = new JsonArray([.. waits.Slowest.Select(Of)]),
        };
    }

    public static string NameOf(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    private static JsonObject Of(WaitPart part) => new()
    {
        ["phase"] = NameOf(part.Phase),
        ["cause"] = NameOf(part.Reason.Cause),
        ["where"] = part.Reason.Place?.Text,
        ["work"] = part.Reason.Work is { } work ? NameOf(work) : null,
        ["ms"] = part.Ms,
    };
}
