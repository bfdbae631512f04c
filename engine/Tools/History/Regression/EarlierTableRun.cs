using System.Globalization;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Costs;

namespace Aurigraph.History.Regression;

/// <summary>A run of today's scenario with the reference cost table of its golden file. It shows whether a new table alone explains why
/// a check fails.</summary>
public sealed class EarlierTableRun
{
    private readonly string _table;
    private readonly string? _pin;
    private readonly bool _isSafe;

    private EarlierTableRun(string table, string? pin, Golden results, bool isSafe) =>
        (_table, _pin, Results, _isSafe) = (table, pin, results, isSafe);

    internal Golden Results { get; }

    /// <summary>Simulates the scenario with the earlier table.</summary>
    /// <param name="recorded">The scenario and its golden file.</param>
    /// <param name="display">Shows the progress; null for nowhere.</param>
    /// <param name="cancellation">Cancels the run.</param>
    /// <returns>Null if the table is the same or unknown, if the scenario takes nothing from it or is invalid with it, and if the run
    /// was cancelled.</returns>
    public static EarlierTableRun? Of(RecordedScenario recorded, IProgressDisplay? display, CancellationToken cancellation)
    {
        if (ReferenceCostLines.Of(recorded.Golden) is not { Name: not ReferenceTables.Default and string table })
            return null;
        LoadedScenario scenario = recorded.Scenario;
        ScenarioReading reading = ScenarioReader.Read(scenario.File, scenario.Overrides, ReferenceTables.CatalogWith(table));
        if (!reading.IsValid || AreAlike(reading, scenario.Reading))
            return null;
        CompletedRun run = Simulator.Run(scenario with { Experiment = reading.Experiment, Reading = reading }, null, display, cancellation);
        if (cancellation.IsCancellationRequested)
            return null;
        // Which override pins the table depends on whether the scenario has costs of its own.
        string[] pins = [$"costs={table}", $"costs.base={table}"];
        string? pin = pins.FirstOrDefault(one => AreAlike(reading, ScenarioReader.Read(scenario.File, [.. scenario.Overrides, one])));
        var results = Golden.Of(run, reading.ResolvedYaml, reading.Experiment.OwnApplication());
        return new EarlierTableRun(table, pin, results, isSafe: run.Result.Safety.Violations.Count == 0);
    }

    /// <summary>One line that says whether the check passes with the earlier table, and how to pin that table.</summary>
    internal string Finding(Golden stored, double? tolerance)
    {
        string how = _pin is null ? $"{_table} as the base of your cost table" : $"--set {_pin}";
        return $"the reference cost table has changed; with the earlier one ({how}), {Outcome(stored, tolerance)}";
    }

    private static bool AreAlike(ScenarioReading one, ScenarioReading other)
    {
        static IEnumerable<KeyValuePair<string, string>> Keys(ScenarioReading reading) =>
            ResolvedKeys.Of(reading.ResolvedYaml.Split('\n')).Where(pair => pair.Key != "costs.name");
        return Keys(one).SequenceEqual(Keys(other));
    }

    private string Outcome(Golden stored, double? tolerance)
    {
        if (!_isSafe)
            return "the run violates safety";
        if (GoldenComparison.Passes(stored, Results, tolerance))
            return "the check passes";
        (string figure, double share) = GoldenComparison.LargestChange(stored, Results);
        // Rounded up, so that the percentage works as a tolerance.
        string percent = (Math.Ceiling(share * 1_000) / 10).ToString("0.#", CultureInfo.InvariantCulture);
        return share == 0 ? "the check fails too, although the figures are the same"
            : double.IsFinite(share) ? $"the check fails too, and the figures differ by up to {percent} % ({figure})"
            : $"the check fails too, and {figure} differs beyond any tolerance";
    }
}
