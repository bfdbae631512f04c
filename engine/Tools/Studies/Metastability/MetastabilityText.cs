using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Studies.Metastability;

/// <summary>Formats the result of a study for a terminal.</summary>
public static class MetastabilityText
{
    private const int Indent = 2;

    /// <summary>Returns all lines.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="result">The result.</param>
    public static IEnumerable<string> Lines(ExperimentDefinition scenario, MetastabilityResult result)
    {
        RetryPolicy retry = scenario.Workload.Retry!;
        yield return result.IsSafe
            ? $"{scenario.Name} works again after every disturbance of up to {NumberFormat.Span(result.Longest.Seconds)}, " +
                "at the planned load."
            : $"{scenario.Name} can stay overloaded by retries after a disturbance, at the planned load.";
        yield return $"Clients wait {retry.Timeout} and try again up to {Counted.Of(retry.Max, "time")}. " +
            $"{RetryStorm.GoodShare:P0} of them must be answered in time again {NumberFormat.Span(result.Within.Seconds)} " +
            "after the disturbance.";
        yield return "";
        IEnumerable<string[]> rows = result.Edges.GroupBy(e => e.Load).Select(load => (string[])
        [
            $"{NumberFormat.Short(load.Key)} TPS{(load.Key == result.PlannedRate ? " (planned)" : "")}",
            .. load.OrderBy(e => e.Trigger).Select(e => Words(e.Fatal, result.Longest)),
        ]);
        string[] heading = ["load", "all validators stand still", "all their disks are slow"];
        foreach (string line in TextTable.Lines("lll", [heading, .. rows], Indent))
            yield return line;
        if (result.Remedies.Count == 0)
            yield break;
        yield return "";
        yield return "At the planned load, after an outage:";
        rows = result.Remedies.Select(r => new[] { r.Change, Words(r.Fatal, result.Longest) });
        foreach (string line in TextTable.Lines("ll", rows, Indent))
            yield return line;
    }

    private static string Words(Duration? fatal, Duration longest) => fatal switch
    {
        null => $"works again after {NumberFormat.Span(longest.Seconds)}",
        { Nanoseconds: 0 } => "too much load",
        { } length => $"stays overloaded after {NumberFormat.Span(length.Seconds)}",
    };
}
