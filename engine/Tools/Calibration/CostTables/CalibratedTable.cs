using System.Globalization;
using Aurigraph.Calibration.Probes;
using Aurigraph.Measurement;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Units;

namespace Aurigraph.Calibration.CostTables;

/// <summary>Builds a cost table from a calibration. Costs that were not measured come from the reference table.</summary>
public static class CalibratedTable
{
    /// <summary>Name of a table that is not written to a file.</summary>
    public const string DefaultName = "calibrated";

    /// <summary>Builds the table.</summary>
    /// <param name="result">The measurements.</param>
    /// <param name="reference">The reference table.</param>
    /// <param name="name">Name of the new table.</param>
    /// <param name="now">Date of the measurements.</param>
    /// <param name="machine">The measured machine.</param>
    public static CostTableContent Of(
        CalibrationResult result, CostTableContent reference, string name, DateTime now, MachineEnvironment machine)
    {
        ArgumentNullException.ThrowIfNull(result);
        ArgumentNullException.ThrowIfNull(reference);
        ArgumentNullException.ThrowIfNull(machine);
        SortedDictionary<string, double> kernel = new(StringComparer.Ordinal);
        foreach ((string key, double ns) in result.Kernels)
            kernel[key] = Rounded(ns);
        return new CostTableContent
        {
            Name = name,
            Date = now.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
            Machine = MachineText(machine),
            Version = ProgramRelease.Version,
            Kernel = kernel,
            MachineSpeed = result.Speed is null ? null : Rounded(result.Speed.Median),
            MachineSpeedSpread = result.Speed is null ? null : Rounded(result.Speed.Spread),
            Application = result.Application,
            Costs =
            [
                .. reference.Costs.Select(cost => result.Costs.FirstOrDefault(m => m.Key == cost.Key) is { } measured
                    ? Statement(measured) : Unmeasured(cost)),
                // The reference table has neither.
                .. result.Costs.Where(m => m.Key is VerifyGroupSpeedupProbe.Name or StoreMergePerByteProbe.OfRecords).Select(Statement),
            ],
        };
    }

    /// <summary>The table as the text of a file.</summary>
    public static string Text(CostTableContent table) => CostTableFile.Text(
        table,
        "CPU time of each operation on one core of this machine, and speed of its disk. Written by `aurigraph-sim calibrate`.",
        "Costs whose source begins with `reference` were not measured here. They come from the reference table.");

    /// <summary>How a table names the machine that it was measured on.</summary>
    internal static string MachineText(MachineEnvironment machine) =>
        $"{machine.Cores} cores, {machine.Cpu}, {machine.Os}, {machine.Runtime}";

    /// <summary>Rounds a number to three significant digits.</summary>
    internal static double Rounded(double value) =>
        double.Parse(value.ToString("G3", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    private static CostStatement Statement(MeasuredCost measured) =>
        new(measured.Key, Rounded(measured.Value), Math.Ceiling(measured.Uncertainty * 100) / 100, measured.Source);

    private static CostStatement Unmeasured(CostStatement cost) =>
        cost.Source is null || cost.Source.StartsWith("reference", StringComparison.Ordinal)
        ? cost
        : cost with { Source = $"reference: {cost.Source}" };
}
