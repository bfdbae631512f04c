using Aurigraph.Runs.Progress;

namespace Aurigraph.History.Explorer.Runs;

/// <summary>Finds the live runs, rehearsals and capacity studies in progress whose results go to a folder. Other processes run them;
/// their files are in hidden folders there.</summary>
/// <param name="folder">The folder. It must exist.</param>
internal sealed class LiveRuns(string folder)
{
    private static readonly EnumerationOptions Hidden = new() { AttributesToSkip = FileAttributes.ReparsePoint };

    /// <summary>Returns all runs in progress without their seconds.</summary>
    public IReadOnlyList<RunView> List() =>
        [.. Directory.GetDirectories(folder, ".*", Hidden).Order(StringComparer.Ordinal)
            .Select(d => View(Path.GetFileName(d))).OfType<RunView>().Select(r => r with { Seconds = [] })];

    /// <summary>Returns a run and its seconds from a number on. Null if there is no such run, or if it is over.</summary>
    public RunView? View(string id, int from = 0)
    {
        int first = Math.Max(0, from);
        if (!id.StartsWith('.') || id.Contains("..", StringComparison.Ordinal) || id.AsSpan().ContainsAny('/', '\\', '\0')
            || ProgressFile.Read(Path.Combine(folder, id), first) is not { } run)
            return null;
        int next = first + run.Seconds.Count;
        double share = run.Study?.Share ?? Math.Min(1, next / Math.Max(1, run.LoadSeconds));
        return new RunView(id, run.Scenario, RunState.Running, share, null, null, run.Seconds, next)
        {
            IsLive = true,
            Knees = run.Study?.Knees,
        };
    }
}
