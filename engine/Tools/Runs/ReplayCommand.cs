using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Runs;

/// <summary>Builds the command line that repeats a run. For a live run, it repeats the load on the same nodes.</summary>
public static class ReplayCommand
{
    /// <summary>Later violations mostly follow from the first ones.</summary>
    private const int ViolationsMax = 3;

    private const string Bare = "-_./=:,+%@";

    /// <summary>Returns the command with shell quoting.</summary>
    /// <param name="file">The scenario as the user named it.</param>
    /// <param name="seed">Seed of the run.</param>
    /// <param name="overrides">Overrides of the run. <paramref name="seed"/> replaces an override of the seed.</param>
    /// <param name="live">The arguments that make the run live; null for a simulation.</param>
    public static string For(string file, ulong seed, IReadOnlyList<string> overrides, IReadOnlyList<string>? live = null)
    {
        // The option applies after every --set, so it can stand only for the last override of `live`.
        string? factor = overrides.LastOrDefault(o => o.StartsWith("live", StringComparison.Ordinal)) is { } last ? FactorOf(last) : null;
        string slowdown = factor is null ? "" : $" --slowdown {factor}";
        IReadOnlyList<string> others = factor is null ? overrides : [.. overrides.Where(o => FactorOf(o) is null)];
        string mode = string.Concat((live ?? []).Select(word => $" {Word(word)}"));
        return $"{ProgramName.Text} run {Scenario(file, seed, others)}{mode}{slowdown}";
    }

    /// <summary>Describes the safety violations and how to reproduce them; empty if there are none.</summary>
    /// <param name="result">Result of the run.</param>
    /// <param name="scenario">Scenario of the run.</param>
    /// <param name="live">The arguments that make the run live; null for a simulation.</param>
    public static IReadOnlyList<string> AfterViolation(
        RunResult result, LoadedScenario scenario, IReadOnlyList<string>? live = null) =>
        result.Safety.Violations.Count == 0
        ? []
        :
        [
            .. result.Safety.Violations.Take(ViolationsMax).Select(v => PrintableText.Of($"SAFETY VIOLATION: {v}")),
            .. result.Safety.Violations.Count - ViolationsMax is > 0 and var more
                ? [$"{Counted.Of(more, "more violation")} followed."] : Array.Empty<string>(),
            live is null
                ? $"Seed {result.Seed}; see what happened: " +
                    $"{ProgramName.Text} replay {Scenario(scenario.File, result.Seed, scenario.Overrides)}"
                : $"Seed {result.Seed}; repeat the same load: {For(scenario.File, result.Seed, scenario.Overrides, live)}",
        ];

    /// <summary>Returns a scenario and its overrides as arguments of any command, with shell quoting.</summary>
    public static string Arguments(string file, IReadOnlyList<string> overrides) =>
        Word(file) + string.Concat(overrides.Select(o => $" --set {Word(o)}"));

    private static string Scenario(string file, ulong seed, IReadOnlyList<string> overrides)
    {
        IEnumerable<string> set = overrides.Where(o => !o.StartsWith("seed=", StringComparison.Ordinal)).Select(o => $" --set {Word(o)}");
        return $"{Word(file)} --seed {seed}{string.Concat(set)}";
    }

    private static string? FactorOf(string change) =>
        change.Split('=') is ["live.slowdown", var factor] && factor.All(c => char.IsAsciiDigit(c) || c == '.') ? factor : null;

    /// <summary>A text as one word of a shell.</summary>
    public static string Word(string text) =>
        text.Length > 0 && text.All(c => char.IsAsciiLetterOrDigit(c) || Bare.Contains(c, StringComparison.Ordinal))
        ? text
        : $"'{text.Replace("'", "'\\''", StringComparison.Ordinal)}'";
}
