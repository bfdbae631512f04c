using System.Text.Json.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Workloads;

/// <summary>Says what became of executed transactions, for runs and for fuzzing.</summary>
public static class OutcomeWords
{
    /// <summary>Fewer transactions of a kind may all be declined by chance.</summary>
    private const int TellingMin = 10;

    /// <summary>Warns of the kinds of which no transaction took effect; null if there are none.</summary>
    public static Warning? NoEffect(IEnumerable<KindOutcomes> kinds)
    {
        string[] idle = [.. kinds.Where(kind => kind.Applied == 0 && kind.Declined + kind.Invalid >= TellingMin)
            .Select(kind => $"`{kind.Kind}` ({NumberFormat.Count(kind.Declined)} declined, {NumberFormat.Count(kind.Invalid)} invalid)")];
        return idle.Length == 0 ? null : new Warning("application.no-effect",
            $"No transaction of {(idle.Length == 1 ? "this kind" : "these kinds")} took effect: {string.Join(", ", idle)}. "
            + "Check the initial balances, and the transactions that the application makes.");
    }

    /// <summary>A line with the counts of one kind.</summary>
    public static Fact Line(KindOutcomes counts) => new("executed", $"{counts.Kind}: {NumberFormat.Count(counts.Applied)} applied, "
        + $"{NumberFormat.Count(counts.Declined)} declined, {NumberFormat.Count(counts.Invalid)} invalid");

    /// <summary>The counts for a JSON document.</summary>
    public static JsonObject Document(KindOutcomes counts) =>
        new() { ["applied"] = counts.Applied, ["declined"] = counts.Declined, ["invalid"] = counts.Invalid };

    /// <summary>In detail, a line for each kind. Otherwise one for all, and only if some transactions had no effect.</summary>
    internal static IEnumerable<Fact> Facts(IReadOnlyList<KindOutcomes> kinds, bool hasDetails) => hasDetails ? kinds.Select(Line)
        : kinds.Any(kind => kind.Declined + kind.Invalid > 0) ? [Line(KindOutcomes.Total("all kinds", kinds))] : [];

    /// <summary>For a live run whose application has failed. A simulation names the exception itself.</summary>
    internal static Warning? Failures(RunResult result) =>
        result is { Mode: "live", ApplicationName: not null } && result.Outcomes.Sum(kind => kind.Invalid) is > 0 and long invalid
            ? new Warning(Warning.ApplicationFailed,
                $"{Counted.Of(invalid, "transaction")} failed in the application and changed nothing. The logs of the nodes say why.")
            : null;

    /// <summary>The table of the page.</summary>
    internal static ReportTable Table(IReadOnlyList<KindOutcomes> kinds)
    {
        var all = KindOutcomes.Total("", kinds);
        string executed = NumberFormat.Plural(all.Applied + all.Declined + all.Invalid, "executed transaction");
        return new ReportTable("outcomes", $"{NumberFormat.Count(all.Applied)} of {executed} took effect", "Outcomes in the whole run",
            [
                new("Kind", ColumnKind.Head), new("Applied", ColumnKind.Strong), new("Declined", ColumnKind.Number),
                new("Invalid", ColumnKind.Number),
            ],
            [.. kinds.Select(Row)]);
    }

    private static string[] Row(KindOutcomes counts) =>
        [counts.Kind, NumberFormat.Count(counts.Applied), NumberFormat.Count(counts.Declined), NumberFormat.Count(counts.Invalid)];
}
