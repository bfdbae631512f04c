using Aurigraph.Reports.Tables;

namespace Aurigraph.Reports.Sweeps;

/// <summary>Writes sweep.csv: a row for each run.</summary>
internal static class SweepCsv
{
    /// <summary>The file as text.</summary>
    public static string Text(SweepResult result)
    {
        IReadOnlyList<SweepColumn> columns = SweepTable.Columns(result.Plan);
        return Csv.Text(columns.Select(c => c.Name), result.Runs.Select(run =>
            columns.Select(c => (object?)c.Number?.Invoke(run) ?? (object?)c.Seed?.Invoke(run) ?? c.Text?.Invoke(run)).ToArray()));
    }
}
