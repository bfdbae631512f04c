using Aurigraph.Runs;
using Aurigraph.Units;
using Spectre.Console;

namespace Aurigraph.CommandLine.Execution;

/// <summary>Asks before a run that takes long, or more memory than there is.</summary>
internal static class LargeRun
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);

    /// <summary>Estimates memory and time of a run. If either is too much, asks the user on a terminal, and refuses elsewhere.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="isLive">Whether it runs in real time.</param>
    /// <param name="cancellation">Ends the estimate.</param>
    /// <returns>Why it does not run; null if it does.</returns>
    public static string? Refusal(LoadedScenario scenario, bool isLive, CancellationToken cancellation)
    {
        if (RunEstimate.MemoryShortage(scenario.Experiment, isLive, ThisMachine.Memory) is { } shortage)
            return Ask($"{scenario.File}: {shortage}", "Use fewer nodes, a shorter `duration` or a lower load");
        var live = TimeSpan.FromSeconds(Math.Min(scenario.Experiment.LoadTime.Seconds, TimeSpan.MaxValue.TotalSeconds / 2));
        TimeSpan? estimate = !isLive ? RunEstimate.IfLonger(scenario.Experiment, Limit, cancellation) : live > Limit ? live : null;
        if (estimate is not { } time || cancellation.IsCancellationRequested)
            return null;
        return Ask($"{scenario.File}: this run will take about {NumberFormat.Span(time.TotalSeconds)} on this machine",
            "Set a shorter `duration` or a lower load");
    }

    private static string? Ask(string text, string remedy)
    {
        if (Console.IsInputRedirected || Console.IsErrorRedirected)
            return $"aurigraph-sim: {text}. Nothing was run. {remedy}, or add --force.";
        IAnsiConsole terminal = AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(Console.Error) });
        return terminal.Prompt(new ConfirmationPrompt(Markup.Escape($"{text}. Run it?")) { DefaultValue = false })
            ? null : "Nothing was run.";
    }
}
