using System.Globalization;
using Aurigraph.Measurement;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>Tells readers that a run is a slowed scale model, and what follows from that.</summary>
public static class ScaleModelText
{
    /// <summary>The start of a headline, ending with a space; empty at full speed.</summary>
    public static string Lead(double slowdown) => slowdown == 1 ? "" : $"Scale model, slowed {Factor(slowdown)} times: ";

    /// <summary>What a scale model shows and what it does not, in sentences.</summary>
    public static string Meaning(double slowdown) =>
        $"Times are multiplied by {Factor(slowdown)} and the load is divided by {Factor(slowdown)}; figures are as measured. " +
        "This shows function, memory and CPU per message at the true size. It does not show throughput at full speed.";

    /// <summary>The same, and how thresholds were judged if the model changes any of their limits.</summary>
    internal static string Meaning(RunResult result) => (result.EmulatesHardware ? OfHardware(result) : Meaning(result.Slowdown))
        + (result.Thresholds.Any(t => t.ScaledLimit is not null) ? " Thresholds on times and rates are scaled in the same way." : "");

    /// <summary>A threshold as written, with its limit in the model if that differs.</summary>
    internal static string Threshold(ThresholdOutcome outcome) => outcome.ScaledLimit is { } limit
        ? $"{outcome.Expression} ({MetricText.Format(Verdict.MetricOf(outcome.Expression), limit)} in this model)" : outcome.Expression;

    private static string OfHardware(RunResult result)
    {
        string atFullSpeed = result.Warnings.Any(w => w.Code is Warning.Void) ? ""
            : $" The committed rate stands for {NumberFormat.Short(result.Throughput.CommittedTps * result.Slowdown)} TPS at full speed.";
        return $"Cores, disks, network, timers and load are {Factor(result.Slowdown)} times slower; figures are as measured.{atFullSpeed} "
            + "Slow motion does not show finality, or contention between many cores.";
    }

    private static string Factor(double slowdown) => slowdown.ToString("0.######", CultureInfo.InvariantCulture);
}
