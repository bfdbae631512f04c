using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Reports.Summary;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Workloads;
using Aurigraph.Units;

namespace Aurigraph.Reports.Judgement;

/// <summary>Why a run did not carry its load, read from its summary. It follows the rules of <see cref="RunJudgement"/> and
/// <see cref="LossCause"/> for readers that have only summary.json, also that of an earlier release.</summary>
/// <param name="Word">The kind of cause in up to three words, such as "overloaded" or "no quorum".</param>
/// <param name="Cause">The cause as a clause without a full stop.</param>
public sealed record Shortfall(string Word, string Cause)
{
    /// <summary>The word for a load above what the network can commit.</summary>
    public const string Overloaded = "overloaded";

    /// <summary>The word for a warm-up that ended before the first election.</summary>
    public const string WarmupTooShort = "warm-up too short";

    /// <summary>The word for a committed load that business or slim nodes do not keep up with.</summary>
    public const string NodesLag = "nodes lag";

    /// <summary>Finds the shortfall of a completed run; null if there is none.</summary>
    public static Shortfall? Of(RunResult result) => Of(SummaryDocument.Build(result));

    /// <summary>Finds the shortfall; null if the load was carried, the warm-up sufficed and all nodes kept up.</summary>
    /// <param name="summary">The content of summary.json. Missing figures count as 0.</param>
    /// <exception cref="InvalidOperationException">A field has another type than in summary.json.</exception>
    public static Shortfall? Of(JsonObject summary)
    {
        ArgumentNullException.ThrowIfNull(summary);
        if (Items(summary["misfits"]).FirstOrDefault() is { } misfit)
            return new("does not fit", $"{misfit["container"]} needs more memory than its limit");
        if (Items(summary["containers"]).FirstOrDefault(c => Number(c["memoryKills"]) > 0) is { } killed)
            return new("out of memory", $"{killed["id"]} was killed for exceeding its memory limit");
        if (Items(summary["warnings"]).Any(w => (string?)w["code"] == "disk.full") && Uncarried(summary, null) is not null)
            return new("disk full", "a node stopped because its disk was full");
        Shortfall? Warned(string code, string word) =>
            Items(summary["warnings"]).FirstOrDefault(w => (string?)w["code"] == code) is { } found
                ? new(word, FirstClause((string?)found["text"] ?? "")) : null;
        Shortfall? early = Warned(ShortWarmup.WarningCode, WarmupTooShort);
        return Uncarried(summary, early) ?? Warned(NodesBehind.WarningCode, NodesLag) ?? early
            ?? Warned(QueryWords.WarningCode, "queries unanswered");
    }

    private static Shortfall? Uncarried(JsonObject summary, Shortfall? early)
    {
        (JsonNode? t, JsonNode? finality) = (summary["throughput"], summary["finality"]);
        double offered = Number(t?["firstAttemptTps"] ?? t?["offeredTps"]);
        double committed = Number((Number(t?["retries"]) > 0 ? t?["goodputTps"] : null) ?? t?["committedTps"]);
        double notFinal = Number(finality?["notFinal"]), due = Number(finality?["count"]) + notFinal;
        if (offered <= 0)
            return null;
        double missing = Math.Max(0, 1 - (committed / offered)), lossMax = 1 - LoadShares.Carried;
        double batchWait = RunJudgement.BatchWaitMs(
            Number(summary["batches"]?["closedBy"]?["waiting"]), Number(summary["phases"]?["batching"]?["p95"]));
        bool keptUp = Number(t?["rejected"]) + Number(t?["abandoned"]) + Number(t?["retries"]) + notFinal == 0 && due > 0
            && Number(finality?["max"]) - Number(finality?["p50"]) - batchWait <= lossMax / 2 * (due / offered * 1e3);
        if ((missing <= lossMax || keptUp) && notFinal <= lossMax * due)
            return null;
        double unreached = Number(t?["rejections"]?["unreachable"]);
        if (unreached > 0 && unreached * 2 > Number(t?["submitted"]) - Number(t?["final"]))
            return new("nodes down", $"{NumberFormat.Plural((long)unreached, "transaction")} found no node");
        // The summary lacks the length of the window. The transactions that were not due in it only make this estimate longer.
        double windowMs = (due + Number(t?["rejected"])) / offered * 1e3;
        bool stoodStill = Number(summary["consensus"]?["standstillMs"]) is > 0 and var stood && stood >= missing / 2 * windowMs;
        return CauseOf(summary, stoodStill, early);
    }

    private static Shortfall CauseOf(JsonObject summary, bool stoodStill, Shortfall? early)
    {
        JsonNode[] standstills = [.. Items(summary["standstills"])];
        // The first is the wait for the first leader. It lies in the warm-up, unless that was too short or no leader came.
        JsonNode? longest = !stoodStill ? null : standstills.Skip(early is null && standstills.Length > 1 ? 1 : 0)
            .MaxBy(s => Number(s["endMs"]) - Number(s["startMs"]));
        string cause = (string?)longest?["cause"] ?? "";
        if (cause.EndsWith(StandstillCause.NoQuorum, StringComparison.Ordinal))
            return early is not null && longest == standstills[0] ? early : new("no quorum", cause);
        JsonNode? busiest = summary["bottleneck"];
        var bottleneck = new Bottleneck(
            (string?)busiest?["resource"] ?? "", (string?)busiest?["where"] ?? "", Number(busiest?["utilisation"]))
        {
            Part = (string?)busiest?["part"],
        };
        bool isFull = bottleneck is { Utilisation: >= LoadShares.Saturated, Resource: not ("none" or "") };
        return cause switch
        {
            StandstillCause.StoreStalled => new(Overloaded, cause),
            not ("" or StandstillCause.Unknown) when !isFull => new("stood still", cause),
            _ when isFull => new(Overloaded, LossCause.Use(bottleneck)),
            _ when Number(summary["throughput"]?["rejections"]?["overloaded"]) > 0 => new(Overloaded, "a mempool was full"),
            _ => early ?? new("not carried", "no resource is near its limit"),
        };
    }

    private static string FirstClause(string text) => text.Length == 0 ? "" : char.ToLowerInvariant(text[0]) + text[1..].Split(". ")[0];

    private static IEnumerable<JsonNode> Items(JsonNode? list) => (list as JsonArray ?? []).OfType<JsonNode>();

    // A built summary holds numbers of several types, a parsed one holds text.
    private static double Number(JsonNode? value) => value?.GetValueKind() == JsonValueKind.Number
        ? double.Parse(value.ToJsonString(), CultureInfo.InvariantCulture) : 0;
}
