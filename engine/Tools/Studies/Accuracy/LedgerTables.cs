using System.Globalization;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Tables;
using Aurigraph.Scenarios.Validation;

namespace Aurigraph.Studies.Accuracy;

/// <summary>Writes the tables of a ledger, in the form that <see cref="MeasurementReader"/> reads.</summary>
public static class LedgerTables
{
    /// <summary>Name of the table of live runs.</summary>
    public const string LiveName = "live";

    /// <summary>Name of its file.</summary>
    public const string LiveFile = LiveName + ".csv";

    /// <summary>The table of live runs.</summary>
    public static string Live(IEnumerable<MeasuredRow> rows) => Csv.Text(
        ["row", "scenario", "metric", "projected", "measured", "repeated", "unit", "use", "source", "note", "work", "busiest", "protocol",
            "corrected", "limit"],
        rows.Select(r => new object?[]
        {
            r.Id, r.Scenario, r.Metric, r.Projected, r.Measured, r.Repeated, r.Unit.Length > 0 ? r.Unit : "ratio",
            ErrorRecordFile.Word(r.Use), r.Source, r.Note, r.WorkShare, r.Busiest, r.Protocol, r.Corrected, r.Limit,
        }), decimals: 6);

    /// <summary>The recorded errors of each table, in percent.</summary>
    public static string Recorded(IEnumerable<ErrorSummary> errors) => Csv.Text(
        ["table", "use", "rows", "meanAbsolute", "bias", "worst"],
        errors.Select(e => new object?[]
        {
            e.Table, ErrorRecordFile.Word(e.Use), e.Rows, Percent(e.MeanAbsolute), Percent(e.Bias), Percent(e.Worst),
        }));

    private static string Percent(double share) => (share * 100).ToString("0.00", CultureInfo.InvariantCulture);
}
