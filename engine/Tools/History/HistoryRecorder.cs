using System.Globalization;
using Aurigraph.Capacity.Study;
using Aurigraph.Measurement;
using Aurigraph.Reports.Capacity.Document;
using Aurigraph.Reports.Summary;
using Aurigraph.Runs;
using Aurigraph.Units;

namespace Aurigraph.History;

/// <summary>Records results. If the history fails during a run, it only warns, because the result is still valid.</summary>
/// <param name="location">Where the history is; null to record nothing.</param>
/// <param name="warn">Receives a warning.</param>
public sealed class HistoryRecorder(HistoryLocation? location, Action<string> warn)
{
    /// <summary>Checks the history before a run. Changes nothing.</summary>
    /// <param name="folder">The folder that the report will replace; null if there is none.</param>
    /// <exception cref="HistoryException">The history cannot be used, or the report would delete it.</exception>
    public void EnsureUsable(string? folder = null)
    {
        if (location is null)
            return;
        if (IsInside(folder) && File.Exists(location.File))
            throw new HistoryException($"The report would replace {folder} with the history {location}. Choose another folder with --out.");
        try
        {
            ResultHistory.Probe(location);
        }
        catch (HistoryException problem)
        {
            throw new HistoryException($"{problem.Message} Nothing was run; --no-history runs without a history.", problem);
        }
    }

    /// <summary>Records the result of a run.</summary>
    /// <param name="command">The command that ran it.</param>
    /// <param name="result">The result.</param>
    /// <param name="scenario">The scenario.</param>
    /// <param name="exitCode">Exit code of the command.</param>
    /// <param name="folder">Folder with the report; null if there is none.</param>
    public void Add(string command, RunResult result, LoadedScenario scenario, int exitCode, string? folder = null)
    {
        ArgumentNullException.ThrowIfNull(result);
        ArgumentNullException.ThrowIfNull(scenario);
        string resolved = ForAnySeed(scenario);
        string build = result.Mode == "simulation" ? ProgramBuild.Id : ProgramBuild.WholeId;
        Add(folder, () => new NewResult(
            new ResultFacts(command, result.Scenario, HashOf(resolved), result.Mode, result.Version, build, result.Seed, exitCode,
                FullPath(folder)),
            new KeyFigures(result.Throughput.CommittedTps, result.Finality.P95, null, result.Finality.AtLeast.Contains("p95")),
            SummaryDocument.Text(result), resolved));
    }

    /// <summary>Records a capacity study.</summary>
    /// <param name="study">The study.</param>
    /// <param name="scenarios">Its scenarios.</param>
    /// <param name="exitCode">Exit code of the command.</param>
    /// <param name="folder">Folder with the report.</param>
    public void Add(CapacityStudy study, IReadOnlyList<LoadedScenario> scenarios, int exitCode, string folder)
    {
        ArgumentNullException.ThrowIfNull(study);
        ArgumentNullException.ThrowIfNull(scenarios);
        Add(folder, () => new NewResult(
            new ResultFacts("capacity", string.Join(", ", study.Scenarios.Select(s => s.Name)),
                HashOf(string.Concat(scenarios.Select(ForAnySeed))), "simulation", study.Version, ProgramBuild.Id,
                study.Seeds[0], exitCode, FullPath(folder)),
            new KeyFigures(null, null, study.Scenarios is [var only] ? only.Knee?.Mid : null), CapacityDocument.Text(study), ""));
    }

    /// <summary>Hash of a resolved scenario without its seed.</summary>
    internal static string HashOf(string resolvedYaml)
    {
        IEnumerable<string> lines = resolvedYaml.Split('\n').Where(l => !l.StartsWith("seed:", StringComparison.Ordinal));
        return StableHash.Of(string.Join('\n', lines)).ToString("x16", CultureInfo.InvariantCulture);
    }

    private static string ForAnySeed(LoadedScenario scenario) => scenario.Reading.ChaosYaml ?? scenario.Reading.ResolvedYaml;

    private static string FullPath(string? folder) => folder is null ? "" : Path.GetFullPath(folder);

    private bool IsInside(string? folder) => folder is not null && FullPath(location?.File)
        .StartsWith(Path.TrimEndingDirectorySeparator(FullPath(folder)) + Path.DirectorySeparatorChar, StringComparison.Ordinal);

    private void Add(string? folder, Func<NewResult> result)
    {
        if (location is null)
            return;
        if (IsInside(folder))
        {
            warn($"This result is not in the history: the next report in {folder} would delete {location}. Name another with --history.");
            return;
        }
        try
        {
            using var history = ResultHistory.Open(location, creates: true);
            history.Add(result(), DateTimeOffset.UtcNow);
        }
        catch (HistoryException problem)
        {
            warn($"This result is not in the history. {problem.Message}");
        }
    }
}
