using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>The command that repeats a run with its remedy.</summary>
internal static class RemedyCommand
{
    /// <summary>Returns the command, ready for a shell; null if the run has no remedy with overrides.</summary>
    public static string? Of(RunResult result, RunReportOptions options) => result.Diagnosis?.Remedy.Overrides is [_, ..] overrides
        ? (options.ReplayCommand ?? $"{ProgramName.Text} run scenario.yaml") + string.Concat(overrides.Select(o => $" --set {Quoted(o)}"))
        : null;

    // Remedies contain no quotes. Only those that have a list need any.
    private static string Quoted(string change) => change.Contains('[', StringComparison.Ordinal) ? $"'{change}'" : change;
}
