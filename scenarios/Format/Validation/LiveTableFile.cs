using System.Globalization;
using Aurigraph.Measurement.Accuracy;

namespace Aurigraph.Scenarios.Validation;

/// <summary>Writes the table of a ledger of live runs, in the form that <see cref="MeasurementReader"/> reads.</summary>
public static class LiveTableFile
{
    /// <summary>Name of the table.</summary>
    public const string Table = "live";

    /// <summary>Name of its file.</summary>
    public const string Name = Table + ".csv";

    private static readonly string[] Head =
    [
        MeasurementColumns.Row, MeasurementColumns.Scenario, MeasurementColumns.Metric, MeasurementColumns.Projected,
        MeasurementColumns.Measured, MeasurementColumns.Repeated, MeasurementColumns.Unit, MeasurementColumns.Use,
        MeasurementColumns.Source, MeasurementColumns.Note,
    ];

    /// <summary>The text of the file.</summary>
    public static string Text(IEnumerable<MeasuredRow> rows) => string.Concat(rows
        .Select(r => new[]
        {
            r.Id, r.Scenario, r.Metric, Number(r.Projected), Number(r.Measured), Number(r.Repeated), r.Unit.Length > 0 ? r.Unit : "ratio",
            ErrorRecordFile.Word(r.Use), r.Source, r.Note,
        })
        .Prepend(Head).Select(cells => string.Join(',', cells.Select(MeasurementCell.Write)) + "\n"));

    private static string Number(double? value) => value?.ToString("0.######", CultureInfo.InvariantCulture) ?? "";
}
