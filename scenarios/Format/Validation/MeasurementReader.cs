using Aurigraph.Measurement.Accuracy;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Validation;

/// <summary>Reads a folder of measurements (a ledger). Each file <c>*.csv</c> is a table, except the one with recorded errors. All problems
/// are reported at once.</summary>
public static class MeasurementReader
{
    /// <summary>Reads a folder.</summary>
    /// <param name="folder">The folder, as the user named it.</param>
    public static MeasurementReading Read(string folder)
    {
        ArgumentNullException.ThrowIfNull(folder);
        if (!Directory.Exists(folder))
            return Failed(folder, "there is no such folder; name one with tables of measurements, " +
                $"which are `*.csv` files with the columns {NearestName.List(MeasurementColumns.Required)}");
        string[] files = [.. Directory.EnumerateFiles(folder, "*.csv", new EnumerationOptions { MatchCasing = MatchCasing.CaseInsensitive })
            .Where(f => Path.GetFileName(f) != ErrorRecordFile.Name).Order(StringComparer.Ordinal)];
        if (files.Length == 0)
            return Failed(folder,
                $"the folder has no tables; add a `*.csv` file with the columns {NearestName.List(MeasurementColumns.Required)}");
        List<ScenarioError> errors = [];
        List<MeasurementTable> tables = [];
        foreach (string file in files)
        {
            if (PartFiles.ReadFile(file, out string? error) is { } text)
                tables.Add(new MeasurementTable(Path.GetFileNameWithoutExtension(file), file,
                    MeasurementTableReader.Read(file, text, errors)));
            else
                errors.Add(new ScenarioError(file, 0, 0, "", error!));
        }
        string record = Path.Combine(folder, ErrorRecordFile.Name);
        IReadOnlyList<RecordedError> recorded = File.Exists(record) ? ErrorRecordFile.Read(record, errors) : [];
        return new MeasurementReading(tables, recorded, errors);
    }

    private static MeasurementReading Failed(string folder, string message) => new([], [], [new ScenarioError(folder, 0, 0, "", message)]);
}
