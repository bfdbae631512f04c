using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Model;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Validation;
using Aurigraph.Simulation.Elections;

namespace Aurigraph.Studies.Accuracy;

/// <summary>Reads the settings of an election study from options of <c>aurigraph-sim elections</c>.</summary>
/// <param name="options">Options with their values, such as <c>--servers</c> and <c>5</c>.</param>
/// <param name="settings">The settings; do not use them if there are errors.</param>
/// <returns>All errors, as sentences.</returns>
public delegate IReadOnlyList<string> ElectionOptionsReader(IReadOnlyList<string> options, out ElectionSettings settings);

/// <summary>Assigns a prediction to each measurement. All scenarios are read before the first one runs.</summary>
/// <param name="elections">Reads the options of election studies.</param>
/// <param name="display">Shows how to replay a simulation that failed; null for nowhere.</param>
public sealed class PredictionPlan(ElectionOptionsReader elections, IProgressDisplay? display)
{
    private readonly List<Caveats> _caveats = [];
    private readonly List<ScenarioError> _errors = [];

    /// <summary>The errors in scenarios and overrides so far.</summary>
    public IReadOnlyList<ScenarioError> Errors => _errors;

    /// <summary>The caveats of the scenarios so far.</summary>
    public Caveats Caveats => Caveats.Joined(_caveats);

    /// <summary>Returns the rows with their predictions. Rows with errors are left out.</summary>
    /// <param name="tables">The tables of measurements.</param>
    public IReadOnlyList<(MeasuredRow Row, IPrediction Prediction)> Of(IReadOnlyList<MeasurementTable> tables)
    {
        ArgumentNullException.ThrowIfNull(tables);
        List<(MeasuredRow, IPrediction)> planned = [];
        foreach (MeasurementRow row in tables.SelectMany(t => t.Rows))
        {
            IPrediction? prediction = row.IsOfElections ? Elections(row) : Scenario(row);
            if (prediction is not null)
                planned.Add((row.Measurement, prediction));
        }
        return planned;
    }

    private ScenarioPrediction? Scenario(MeasurementRow row)
    {
        string file = row.ScenarioFile;
        if (!File.Exists(file))
        {
            _errors.Add(row.ScenarioError($"row `{row.Measurement.Id}`: the scenario `{file}` does not exist; " +
                "write the path of a scenario file relative to the folder of the table, or remove the row"));
            return null;
        }
        ScenarioReading reading = ScenarioReader.Read(file, row.Measurement.Set);
        if (reading.IsValid)
        {
            _caveats.Add(Caveats.Of(reading.Experiment));
            return new ScenarioPrediction(new LoadedScenario(file, row.Measurement.Set, reading.Experiment, reading), display);
        }
        foreach (ScenarioError error in reading.Errors)
        {
            bool isOfSet = error.File.StartsWith("--set", StringComparison.Ordinal);
            _errors.Add(isOfSet ? row.SetError($"row `{row.Measurement.Id}`: {error.Path}: {error.Message}")
                : row.ScenarioError($"row `{row.Measurement.Id}`: {error}"));
        }
        return null;
    }

    private ElectionPrediction? Elections(MeasurementRow row)
    {
        IReadOnlyList<string> problems = elections([.. row.Measurement.Set.SelectMany(Option)], out ElectionSettings settings);
        foreach (string problem in problems)
            _errors.Add(row.SetError($"row `{row.Measurement.Id}`: {problem} Write options of `aurigraph-sim elections` as `name=value`, " +
                "such as `servers=5; range=150ms..300ms; unequal-logs`"));
        return problems.Count > 0 ? null : new ElectionPrediction(settings);
    }

    private static IEnumerable<string> Option(string set)
    {
        int equals = set.IndexOf('=', StringComparison.Ordinal);
        return equals < 0 ? [$"--{set}"] : [$"--{set[..equals].Trim()}", set[(equals + 1)..].Trim()];
    }
}
