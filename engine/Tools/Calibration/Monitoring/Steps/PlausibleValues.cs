using System.Globalization;
using Aurigraph.Calibration.Monitoring.Sources;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Mappings;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Monitoring.Steps;

/// <summary>Refuses values that no network has. The limits are wide guesses: a wrong unit is off by a factor of 1,000 or more.</summary>
internal static class PlausibleValues
{
    /// <summary>Checks the medians of the steady steps, and notes containers that use more than the scenario gives them.</summary>
    /// <exception cref="MonitoringException">A figure is implausible.</exception>
    public static void Check(
        IReadOnlyList<HistoryStep> steps, IReadOnlyDictionary<MappedFigure, MappedQuery> queries, Deployment deployment, List<string> notes)
    {
        if (steps.All(s => s.Tps <= 0))
        {
            MappedQuery idle = queries[MappedFigure.Transactions];
            throw new MonitoringException($"{idle.Place}: {idle.Key}: the query `{idle.Query}` does not grow in any steady step. Give a "
                + "range in which the network had load (--from, --to).");
        }
        List<string> over = [];
        foreach ((int index, Container container) in deployment.Containers.Index())
        {
            Within(MappedFigure.Cpu, s => s.Containers[index].Cores, 0, 8 * container.WholeCores,
                $"cores for {container.Id}, which has {container.Cores} in the scenario");
            double bytes = Within(MappedFigure.Memory, s => s.Containers[index].MemoryBytes, 1e6, 50.0 * container.Memory.Bytes,
                $"bytes for {container.Id}, which has {NumberFormat.Bytes(container.Memory.Bytes)} in the scenario");
            // A limit shows at the high loads. A single step may exceed it by the timing of its scrapes.
            double cores = Quantile.Of([.. steps.Select(s => s.Containers[index].Cores.GetValueOrDefault())], 0.9);
            if (cores > 1.15 * container.Cores)
                over.Add($"{container.Id} used {Number(cores)} cores, and has {Number(container.Cores)}");
            else if (bytes > 1.25 * container.Memory.Bytes)
                over.Add($"{container.Id} used {NumberFormat.Bytes(bytes)}, and has {NumberFormat.Bytes(container.Memory.Bytes)}");
        }
        if (over.Count > 0)
        {
            notes.Add($"The scenario gives {Counted.Of(over.Count, "container")} less than was in use: {over[0]}. "
                + "Correct `cores` and `memory` in its `deployment`, and fit again.");
        }
        Within(MappedFigure.Cpu, s => s.Tps > 0 ? 1e6 * s.Containers.Sum(c => c.Cores) / s.Tps : null, 0.5, double.MaxValue,
            "microseconds of CPU time for a transaction on all nodes together");
        Within(MappedFigure.TransactionBytes, s => s.TransactionBytes, 1, 1e8, "bytes for a transaction");
        Within(MappedFigure.Finality, s => s.FinalityMs, 0.02, 1.8e6, "ms until a transaction is final");
        Within(MappedFigure.Sync, s => s.SyncMs, 1e-4, 1e4, "ms for a durable write");
        Within(MappedFigure.RoundTrip, s => s.RoundTripMs, 2e-3, 1e4, "ms for a round trip");

        double Within(MappedFigure figure, Func<HistoryStep, double?> value, double low, double high, string what)
        {
            double median = TimeGrid.Median(steps.Select(s => value(s) ?? double.NaN));
            return median < low || median > high ? throw Refusal(queries[figure], $"{Number(median)} {what}") : median;
        }
    }

    /// <summary>Checks that processes started between the year 2000 and the end of the range, give or take a day.</summary>
    /// <exception cref="MonitoringException">They did not.</exception>
    public static void CheckStart(MappedQuery entry, double seconds, double end)
    {
        if (seconds < 946_684_800 || seconds > end + 86_400)
            throw Refusal(entry, $"a start {Number(seconds)} s after 1970");
    }

    /// <summary>Checks that all known values are 0 or 1.</summary>
    /// <exception cref="MonitoringException">One is not.</exception>
    public static void CheckFlags(MappedQuery entry, IEnumerable<double> values)
    {
        if (values.Where(value => value is not (0 or 1 or double.NaN)).Take(1).ToList() is [double other])
            throw Refusal(entry, $"{Number(other)}, where the leader has 1 and the other nodes 0");
    }

    private static string Number(double value) => value.ToString(value >= 100 ? "#,0" : "G3", CultureInfo.InvariantCulture);

    private static MonitoringException Refusal(MappedQuery entry, string value) => new($"{entry.Place}: {entry.Key}: with the unit "
        + $"`{entry.Unit}`, the query `{entry.Query}` gives {value}. That is not plausible: correct the unit or the query.");
}
