using Aurigraph.Capacity.Accuracy;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Output;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Validation;
using Aurigraph.Units;

namespace Aurigraph.Studies.Accuracy;

/// <summary>The folder of a ledger of live runs: a cost table, the scenarios, the table of rows, and its summary. It names no path outside
/// itself, so a copy is a ledger too.</summary>
/// <param name="path">The folder.</param>
public sealed class LedgerFolder(string path)
{
    /// <summary>Name of the cost table.</summary>
    public const string CostsName = "costs.yaml";

    private const string FailuresName = "failures.txt";

    /// <summary>Whether it has rows.</summary>
    public bool HasRows => File.Exists(Path.Combine(path, LedgerTables.LiveFile));

    /// <summary>Creates the folder with its cost table.</summary>
    public void Begin(string costs)
    {
        AtomicFile.CreateWritableFolder(path);
        AtomicFile.Replace(Path.Combine(path, CostsName), costs);
        File.Delete(Path.Combine(path, FailuresName));
    }

    /// <summary>Writes a scenario and reads it.</summary>
    /// <exception cref="PredictionException">The scenario is not valid.</exception>
    public LoadedScenario Put(string name, string yaml, params IReadOnlyList<string> overrides)
    {
        AtomicFile.Replace(Path.Combine(path, $"{name}.yaml"), yaml);
        return Load($"{name}.yaml", overrides);
    }

    /// <summary>Replaces the table and its summary.</summary>
    /// <param name="rows">All rows so far; at least one.</param>
    public void Save(IReadOnlyList<MeasuredRow> rows)
    {
        AtomicFile.Replace(Path.Combine(path, LedgerTables.LiveFile), LedgerTables.Live(rows));
        AtomicFile.Replace(Path.Combine(path, ErrorLedgerFile.Name), ErrorLedgerFile.Text(Summary()));
    }

    /// <summary>Replaces the list of runs that failed.</summary>
    public void SaveFailures(IEnumerable<string> failures) =>
        AtomicFile.Replace(Path.Combine(path, FailuresName), string.Concat(failures.Select(f => PrintableText.Of(f) + "\n")));

    /// <summary>Reads the rows, with the projections that were made before the live runs.</summary>
    /// <exception cref="PredictionException">The table has an error.</exception>
    public IReadOnlyList<PredictedRow> Rows()
    {
        if (!HasRows)
            return [];
        MeasurementReading reading = MeasurementReader.Read(path);
        return reading.Errors is [var error, ..] ? throw new PredictionException(error.ToString())
            : [.. reading.Tables.SelectMany(t => t.Rows).Select(r => new PredictedRow(r.Measurement, r.Measurement.Projected))];
    }

    /// <summary>Computes the summary from the table and the scenarios.</summary>
    /// <exception cref="PredictionException">The table or a scenario has an error.</exception>
    public ErrorLedger Summary()
    {
        IReadOnlyList<PredictedRow> rows = Rows();
        DesignSize[] sizes = [.. rows.Select(r => r.Row).GroupBy(r => r.Scenario, StringComparer.Ordinal).Select(design =>
        {
            LoadedScenario scenario = Load(design.Key, []);
            // An overloaded design validates the rate that it committed.
            return DesignSize.Of(scenario.Experiment,
                design.FirstOrDefault(r => r.Metric == LedgerMetric.Throughput.Path)?.Measured ?? scenario.Experiment.Workload.PeakRate);
        })];
        return new ErrorLedger(sizes.Length, MetricError.Of(rows), ValidatedRange.Of(sizes));
    }

    private LoadedScenario Load(string name, IReadOnlyList<string> overrides)
    {
        string file = Path.Combine(path, name);
        ScenarioReading reading = ScenarioReader.Read(file, overrides);
        return reading.IsValid ? new LoadedScenario(file, overrides, reading.Experiment, reading)
            : throw new PredictionException(reading.Errors[0].ToString());
    }
}
