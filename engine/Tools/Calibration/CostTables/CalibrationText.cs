using System.Globalization;
using Aurigraph.Reports.Text;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Units;

namespace Aurigraph.Calibration.CostTables;

/// <summary>Formats a calibration for a terminal.</summary>
public static class CalibrationText
{
    private const string Costs = "costs.";
    private const string Columns = "lrrrl";
    private static readonly string[] Headings = ["value", "+/-", "of kernel", "from"];

    /// <summary>A table of all costs.</summary>
    public static IEnumerable<string> Lines(CalibrationResult result, CostTableContent table)
    {
        ArgumentNullException.ThrowIfNull(result);
        ArgumentNullException.ThrowIfNull(table);
        return
        [
            .. TextTable.Lines(Columns, [["cost", .. Headings], .. table.Costs.Select(c => Row(c, result))]),
            $"Kernel: SHA-256 over 1 MiB and a copy of it; fastest run {Time(result.KernelNs)}.",
        ];
    }

    /// <summary>A table of measured facts that are not part of a cost table; empty if there are none.</summary>
    public static IEnumerable<string> Facts(CalibrationResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        return result.Facts.Count == 0
            ? [] : TextTable.Lines(Columns, [["fact (not a cost)", .. Headings], .. result.Facts.Select(Row)]);
    }

    /// <summary>The measured disk, as keys of a scenario.</summary>
    /// <param name="result">The measurements.</param>
    /// <param name="folder">The measured folder, as the user named it.</param>
    public static IEnumerable<string> Disk(CalibrationResult result, string folder)
    {
        IEnumerable<string> costs = DiskSettings.Of(result).Where(s => s.Key.StartsWith(Costs, StringComparison.Ordinal))
            .Select(s => $"{s.Key[Costs.Length..]}: {s.Value}");
        yield return $"Disk of {PrintableText.Of(folder)}: write `costs: {{ {string.Join(", ", costs)} }}` in a scenario";
        yield return $"for all hosts, or `{DiskSettings.Host(result)}` for one of `deployment.hosts`.";
    }

    /// <summary>The speed factors, as keys of a scenario.</summary>
    public static IEnumerable<string> Lines(MeasuredMachine factors, CostTableContent reference)
    {
        yield return $"# This machine, compared with that of the cost table `{reference.Name}`; speed by kernel: " +
            $"{string.Join(", ", factors.Speeds.Select(s => $"{s.Key} {Speed(s.Value)}"))}.";
        yield return "machine:";
        yield return $"  coreSpeed: {Speed(factors.CoreSpeed)}";
        yield return $"  cryptoSpeed: {Speed(factors.CryptoSpeed)}";
        yield return $"  uncertainty: {Percent(factors.Uncertainty)}";
    }

    /// <summary>A speed with three digits, as in a scenario.</summary>
    internal static string Speed(double speed) => Number(Math.Max(speed, 0.001));

    private static string[] Row(CostStatement cost, CalibrationResult result)
    {
        MeasuredCost? measured = result.Costs.FirstOrDefault(m => m.Key == cost.Key);
        return [cost.Key, Value(cost), Percent(cost.Uncertainty), Ratio(measured?.Ratio),
            measured is null ? "reference table" : $"{measured.Samples} samples"];
    }

    private static string[] Row(MeasuredFact fact) =>
        [fact.Key, fact.Unit == MeasuredFact.PerSecond ? $"{Number(fact.Value)} /s" : Time(fact.Value), Percent(fact.Uncertainty),
            Ratio(fact.Ratio), $"{fact.Samples} samples"];

    private static string Ratio(double? ratio) => ratio is { } value ? Number(value) : "";

    private static string Percent(double? share) =>
        share is { } value ? $"{Math.Ceiling(Math.Round(value * 100, 6)).ToString("0", CultureInfo.InvariantCulture)}%" : "";

    private static string Value(CostStatement cost) => cost.Unit switch
    {
        "bytesPerSecond" => Bandwidth(cost.Value),
        "perSecond" => double.IsInfinity(cost.Value) ? "unlimited" : $"{Number(cost.Value)} /s",
        "bytes" when cost.Value >= 1e6 => $"{Number(cost.Value / 1e6)} MB",
        "bytes" => $"{Number(cost.Value)} B",
        "number" => Number(cost.Value),
        _ => Time(cost.Value),
    };

    private static string Bandwidth(double bytesPerSecond) =>
        double.IsInfinity(bytesPerSecond) ? "unlimited" : $"{Number(bytesPerSecond / 1e6)} MB/s";

    private static string Time(double ns) => ns switch
    {
        >= 1e6 => $"{Number(ns / 1e6)} ms",
        >= 1e3 => $"{Number(ns / 1e3)} us",
        _ => $"{Number(ns)} ns",
    };

    private static string Number(double value) => CalibratedTable.Rounded(value).ToString("0.########", CultureInfo.InvariantCulture);
}
