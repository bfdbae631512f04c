using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Studies.Metastability;

/// <summary>Reports a study of overload by retries.</summary>
public static class MetastabilityReport
{
    /// <summary>The report of a study.</summary>
    /// <param name="scenario">The scenario, whose clients retry.</param>
    /// <param name="result">The result.</param>
    public static Report Of(ExperimentDefinition scenario, MetastabilityResult result)
    {
        RetryPolicy retry = scenario.Workload.Retry!;
        string outcome = result.IsSafe
            ? $"works again after every disturbance of up to {NumberFormat.Span(result.Longest.Seconds)}"
            : "can stay overloaded by retries after a disturbance";
        string rule = $"Clients wait {retry.Timeout} and try again up to {Counted.Of(retry.Max, "time")}. "
            + $"{LoadShares.CarriedBriefly:P0} of them must be answered in time again "
            + $"{NumberFormat.Span(result.Within.Seconds)} after the disturbance.";
        return new Report("metastability study", $"{scenario.Name} {outcome}, at the planned load.",
            Caveats.Of(scenario).WithClients(scenario))
        {
            Lead = [Prose.Beneath(rule)],
            Body = Body(result),
        };
    }

    private static IEnumerable<Block> Body(MetastabilityResult result)
    {
        IEnumerable<string[]> loads = result.Edges.GroupBy(e => e.Load).Select(load => (string[])
        [
            $"{NumberFormat.Short(load.Key)} TPS{(load.Key == result.PlannedRate ? " (planned)" : "")}",
            .. load.OrderBy(e => e.Trigger).Select(e => Words(e.Fatal, result.Longest)),
        ]);
        yield return new Section(ReportTable.Of([new("load"), new("all validators stand still"), new("all their disks are slow")], loads));
        if (result.Remedies.Count == 0)
            yield break;
        yield return new Section(new Heading("At the planned load, after an outage:"),
            new Facts(result.Remedies.Select(remedy => new Fact(remedy.Change, Words(remedy.Fatal, result.Longest)))));
    }

    private static string Words(Duration? fatal, Duration longest) => fatal switch
    {
        null => $"works again after {NumberFormat.Span(longest.Seconds)}",
        { Nanoseconds: 0 } => "too much load",
        { } length => $"stays overloaded after {NumberFormat.Span(length.Seconds)}",
    };
}
