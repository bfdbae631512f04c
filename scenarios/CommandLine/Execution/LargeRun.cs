using Aurigraph.Runs;
using Spectre.Console;

namespace Aurigraph.CommandLine.Execution;

/// <summary>Asks before a run that takes long, or more memory than there is.</summary>
internal static class LargeRun
{
    /// <summary>Estimates memory and time of a run. If either is too much, asks the user on a terminal, and refuses elsewhere.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="isLive">Whether it runs in real time.</param>
    /// <param name="cancellation">Ends the estimate.</param>
    /// <returns>Why it does not run; null if it does.</returns>
    public static string? Refusal(LoadedScenario scenario, bool isLive, CancellationToken cancellation)
    {
        if (RunEstimate.Objection(scenario.Experiment, isLive, cancellation) is not var (cause, remedy))
            return null;
        string text = $"{scenario.File}: {cause}";
        if (Console.IsInputRedirected || Console.IsErrorRedirected)
            return $"aurigraph-sim: {text}. Nothing was run. {remedy}, or add --force.";
        IAnsiConsole terminal = AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(Console.Error) });
        return terminal.Prompt(new ConfirmationPrompt(Markup.Escape($"{text}. Run it?")) { DefaultValue = false })
            ? null : "Nothing was run.";
    }
}
