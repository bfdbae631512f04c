using Aurigraph.Experiment;
using Aurigraph.Live.Load;
using Aurigraph.Measurement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Workloads;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Driving;

/// <summary>Reports the measurements of a driver, in at most 15 lines.</summary>
public static class DriveReport
{
    private const double LateMs = 50;
    private const int NameWidth = 14;

    /// <summary>The report of a driver.</summary>
    /// <param name="order">The request.</param>
    /// <param name="figures">The measurements.</param>
    /// <param name="partial">Whether the run was cancelled.</param>
    /// <param name="file">Path of the JSON document.</param>
    public static Report Of(DriveRequest order, DriverFigures figures, bool partial, string file)
    {
        ExperimentDefinition experiment = order.Experiment;
        string verdict = $"{ScaleModelText.Lead(experiment.Live.Slowdown)}{experiment.Name}: {NumberFormat.Short(figures.AcknowledgedTps)} "
            + $"of {NumberFormat.Short(figures.OfferedTps)} TPS acknowledged over {figures.WindowSeconds:0.#} s";
        return new Report("driver", partial ? $"{verdict} (cancelled)" : verdict, Caveats.OfLive(experiment).WithClients(experiment))
        {
            Body =
            [
                new Facts(Figures(order, figures)) { NameWidth = NameWidth },
                .. Remarks(experiment, figures).Select(Prose.Note),
                new Prose($"Figures: {file}"),
            ],
        };
    }

    private static IEnumerable<Fact> Figures(DriveRequest order, DriverFigures figures)
    {
        int admitting = order.Experiment.Deployment.Nodes(order.Experiment.Workload.SubmitTo).Count();
        string nodes = NumberFormat.Plural(admitting, "admitting node");
        yield return new("driven", $"{order.Targets.Count} of {nodes}, as driver {order.Driver}");
        yield return new("submitted", NumberFormat.Count(figures.Submitted));
        if (figures.Unsent > 0)
        {
            yield return new("not sent",
                $"{NumberFormat.Count(figures.Unsent)} more were due, but this driver could not keep up; divide the load among several");
        }
        string reasons = string.Join(", ", figures.Refused.Select(r => $"{r.Key} {NumberFormat.Count(r.Value)}"));
        yield return new("refused", NumberFormat.Count(figures.RefusedAll) + (figures.RefusedAll == 0 ? "" : $" ({reasons})"));
        yield return new("acknowledged", NumberFormat.Count(figures.Acknowledged));
        string unknown = figures.Unanswered == 0 ? "" : ": their outcome is unknown";
        yield return new("unanswered", NumberFormat.Count(figures.Unanswered) + unknown);
        Distribution f = figures.Finality;
        yield return new("finality", $"p50 {NumberFormat.Milliseconds(f.P50)}, p95 {NumberFormat.Milliseconds(f.P95)}, "
            + $"p99 {NumberFormat.Milliseconds(f.P99)}, slowest {NumberFormat.Milliseconds(f.Max)}, by this machine's clock");
        if (figures.Queries is { } queries)
            yield return new("queries", QueryWords.Line(queries));
    }

    private static IEnumerable<string> Remarks(ExperimentDefinition experiment, DriverFigures figures)
    {
        if (figures.LatenessMs > LateMs)
        {
            yield return $"warning: this driver was up to {NumberFormat.Milliseconds(figures.LatenessMs)} late; "
                + "finality counts from when transactions were due";
        }
        if (experiment.Faults.Count > 0)
            yield return $"warning: the scenario has {Counted.Of(experiment.Faults.Count, "fault")}, which a driver does not inject";
        if (experiment.Thresholds.Count > 0)
            yield return "The thresholds of the scenario were not checked, because they apply to the whole network.";
    }
}
