using System.Text.Encodings.Web;
using System.Text.Json;
using Aurigraph.Scenarios.Costs;

namespace Aurigraph.Calibration.CostTables;

/// <summary>Writes a calibration as JSON: times in nanoseconds, bandwidths in bytes per second, sizes in bytes, uncertainties as
/// ratios.</summary>
public static class CalibrationDocument
{
    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        NewLine = "\n",
    };

    /// <summary>Writes all costs, the other measured facts, and the scenario keys for the disk.</summary>
    /// <param name="result">The measurements.</param>
    /// <param name="table">The cost table built from them.</param>
    /// <param name="folder">The folder whose disk was measured, as the user named it.</param>
    /// <param name="notes">Sentences on how well the costs are known.</param>
    /// <param name="warnings">Sentences on why the calibration should be repeated.</param>
    public static string Text(CalibrationResult result, CostTableContent table, string folder, IReadOnlyList<string>? notes = null,
        IReadOnlyList<string>? warnings = null) => Write(new
    {
        Schema = "aurigraph.sim/calibration/1",
        table.Date,
        table.Machine,
        result.KernelNs,
        Kernel = result.Kernels,
        Costs = table.Costs.Select(cost => (Cost: cost, Measured: result.Costs.FirstOrDefault(m => m.Key == cost.Key))).Select(c => new
        {
            c.Cost.Key,
            Value = c.Measured?.Value ?? c.Cost.Value,
            Unit = c.Cost.Unit,
            c.Cost.Uncertainty,
            c.Measured?.Ratio,
            Samples = c.Measured?.Samples ?? 0,
            Measured = c.Measured is not null,
            c.Cost.Source,
        }),
        result.Facts,
        result.Application,
        Notes = notes ?? [],
        Warnings = warnings ?? [],
        Disk = new { Folder = folder, Sets = DiskSettings.Of(result).Select(s => new { s.Key, s.Value }) },
    });

    /// <summary>Writes the times of a user's application.</summary>
    public static string Text(ApplicationCosts costs) => Write(new { Schema = "aurigraph.sim/application/1", Application = costs });

    /// <summary>Writes the speed factors of this machine.</summary>
    public static string Text(MeasuredMachine factors, CostTableContent reference) => Write(new
    {
        Schema = "aurigraph.sim/machine/1",
        Table = reference.Name,
        factors.CoreSpeed,
        factors.CryptoSpeed,
        factors.Uncertainty,
        factors.Speeds,
    });

    private static string Write(object document) => JsonSerializer.Serialize(document, Options) + "\n";
}
