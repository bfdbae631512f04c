using System.Globalization;
using Aurigraph.Calibration.Monitoring;
using Aurigraph.Experiment;
using Aurigraph.Measurement.Learning;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>Writes learned costs as a cost table. Each has a range, because an interval may span more than an uncertainty can.</summary>
/// <param name="Name">Name of the table.</param>
/// <param name="History">What it was learned from.</param>
/// <param name="Base">The table of the catalog that has all other costs.</param>
/// <param name="Scheme">Name of the network's signature scheme.</param>
internal sealed record LearnedTable(string Name, NetworkHistory History, string Base, string Scheme)
{
    /// <summary>A cost is determined if its interval spans at most this factor.</summary>
    private const double DeterminedSpan = 3;

    /// <summary>The text of the file.</summary>
    /// <param name="costs">The costs.</param>
    /// <param name="failedCheck">What was far off in the backtest; null if nothing was.</param>
    public string Text(IReadOnlyList<CostEstimate> costs, string? failedCheck) =>
        "# Costs of a running network, fitted to its metrics. Written by `aurigraph-sim calibrate --prometheus`.\n"
        + "# Ranges are 90 % intervals. Costs whose source begins with `guess` are those that the metrics do not determine.\n"
        + string.Concat(Entries(costs).Select(entry => entry + "\n"))
        + (failedCheck is null ? "" : $"failedCheck: {Quoted(failedCheck)}\n");

    /// <summary>The override that gives a scenario this table.</summary>
    public string Override(IReadOnlyList<CostEstimate> costs) => $"costs={{ {string.Join(", ", Entries(costs))} }}";

    /// <summary>A cost with its unit and its verdict.</summary>
    public static LearnedCost Judged(CostEstimate estimate) => new(
        estimate.Cost.Name, estimate.Cost.Unit == NodeCostUnit.Bytes ? "bytes" : "nanoseconds", estimate.Value, estimate.Low, estimate.High,
        IsDetermined(estimate), [.. estimate.MixedWith.Select(cost => cost.Name)]);

    /// <summary>Whether the data determines a cost. If not, it is mostly its prior.</summary>
    public static bool IsDetermined(CostEstimate estimate) => estimate.High <= DeterminedSpan * estimate.Low;

    private IEnumerable<string> Entries(IReadOnlyList<CostEstimate> costs)
    {
        yield return $"name: {Quoted(Name)}";
        yield return $"base: {Base}";
        yield return $"date: \"{History.Steps[^1].End.UtcDateTime.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)}\"";
        yield return $"machine: {Quoted($"a running network, read with the mapping {History.Mapping}")}";
        if (History.Software is { } software)
        {
            yield return $"software: {Quoted(software)}";
            if (costs.All(estimate => estimate.Cost != CostKey.DiskSyncLatency))
                yield return "diskSyncLatency: { value: 200us, range: [30us, 2ms], source: \"guess: with or without a protected cache\" }";
            yield return "diskBandwidth: { value: 500MB/s, range: [150MB/s, 3GB/s], source: \"guess: from a busy SATA SSD to NVMe\" }";
        }
        foreach (CostEstimate estimate in costs)
        {
            string stated = Stated(estimate);
            yield return $"{estimate.Cost.Name}: {(estimate.Cost == CostKey.VerifySignature ? $"{{ {Scheme}: {stated} }}" : stated)}";
        }
    }

    private static string Stated(CostEstimate estimate)
    {
        string source = IsDetermined(estimate) ? "measured: fitted to metrics" : "guess: the metrics do not determine it";
        string mixed = estimate.MixedWith.Count == 0 ? "" : $"; known only together with {string.Join(", ", estimate.MixedWith)}";
        (string low, string high) = (Figure(estimate.Cost, estimate.Low), Figure(estimate.Cost, estimate.High));
        string range = low == high ? "" : $"range: [{low}, {high}], ";
        return $"{{ value: {Figure(estimate.Cost, estimate.Value)}, {range}source: \"{source}{mixed}\" }}";
    }

    private static string Quoted(string text) => $"'{PrintableText.Of(text).Replace("'", "''", StringComparison.Ordinal)}'";

    /// <summary>Three digits, in the unit that suits the value.</summary>
    private static string Figure(CostKey cost, double value)
    {
        string[] units = cost.Unit == NodeCostUnit.Bytes ? ["B", "KB", "MB"] : ["ns", "us", "ms"];
        int unit = value >= 1e6 ? 2 : value >= 1e3 ? 1 : 0;
        double number =
            double.Parse((value / Math.Pow(1e3, unit)).ToString("G3", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
        bool isWhole = unit == 0 && (cost.Unit == NodeCostUnit.Bytes || cost == CostKey.DiskSyncLatency);
        return (isWhole ? Math.Ceiling(number) : number).ToString("0.#########", CultureInfo.InvariantCulture) + units[unit];
    }
}
