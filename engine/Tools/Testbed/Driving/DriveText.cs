using Aurigraph.Experiment;
using Aurigraph.Live.Load;
using Aurigraph.Measurement;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Driving;

/// <summary>Formats the measurements of a driver for a terminal, in at most 15 lines.</summary>
public static class DriveText
{
    private const double LateMs = 50;

    /// <summary>Returns the lines.</summary>
    /// <param name="order">The request.</param>
    /// <param name="figures">The measurements.</param>
    /// <param name="partial">Whether the run was cancelled.</param>
    /// <param name="file">Path of the JSON document.</param>
    public static IEnumerable<string> Lines(DriveRequest order, DriverFigures figures, bool partial, string file)
    {
        ExperimentDefinition experiment = order.Experiment;
        int admitting = experiment.Deployment.Nodes(experiment.Workload.SubmitTo).Count();
        Distribution f = figures.Finality;
        string cancelled = partial ? " (cancelled)" : "";
        double slowdown = experiment.Live.Slowdown;
        yield return PrintableText.Of($"{ScaleModelText.Lead(slowdown)}{experiment.Name}: " +
            $"{NumberFormat.Short(figures.AcknowledgedTps)} of " +
            $"{NumberFormat.Short(figures.OfferedTps)} TPS acknowledged over {figures.WindowSeconds:0.#} s{cancelled}");
        if (slowdown != 1)
            yield return $"  scale         {ScaleModelText.Meaning(slowdown)}";
        yield return $"  driven        {order.Targets.Count} of {NumberFormat.Plural(admitting, "admitting node")}, " +
            $"as driver {order.Driver}";
        yield return $"  submitted     {NumberFormat.Count(figures.Submitted)}";
        if (figures.Unsent > 0)
            yield return $"  not sent      {NumberFormat.Count(figures.Unsent)} more were due, but this driver could not keep up; "
                + "divide the load among several";
        string reasons = string.Join(", ", figures.Refused.Select(r => $"{r.Key} {NumberFormat.Count(r.Value)}"));
        yield return $"  refused       {NumberFormat.Count(figures.RefusedAll)}{(figures.RefusedAll == 0 ? "" : $" ({reasons})")}";
        yield return $"  acknowledged  {NumberFormat.Count(figures.Acknowledged)}";
        yield return $"  unanswered    {NumberFormat.Count(figures.Unanswered)}"
            + (figures.Unanswered == 0 ? "" : ": their outcome is unknown");
        yield return $"  finality      p50 {NumberFormat.Milliseconds(f.P50)}, p95 {NumberFormat.Milliseconds(f.P95)}, " +
            $"p99 {NumberFormat.Milliseconds(f.P99)}, slowest {NumberFormat.Milliseconds(f.Max)}, by this machine's clock";
        if (figures.LatenessMs > LateMs)
            yield return $"  warning: this driver was up to {NumberFormat.Milliseconds(figures.LatenessMs)} late; " +
                "finality counts from when transactions were due";
        if (experiment.Faults.Count > 0)
            yield return $"  warning: the scenario has {NumberFormat.Plural(experiment.Faults.Count, "fault")}, " +
                "which a driver does not inject";
        if (experiment.Thresholds.Count > 0)
            yield return "  The thresholds of the scenario were not checked, because they apply to the whole network.";
        yield return PrintableText.Of($"Figures: {file}");
    }
}
