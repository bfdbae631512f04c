using Aurigraph.Runs.Progress;
using Aurigraph.Units;
using Spectre.Console;

namespace Aurigraph.CommandLine.Output;

/// <summary>Shows progress on standard error: a bar on a terminal, otherwise a line now and then.</summary>
internal sealed class ProgressDisplay : IProgressDisplay
{
    // Each call of the program has its own value, also when tests run several in one process.
    private static readonly AsyncLocal<bool> IsQuiet = new();

    private readonly IAnsiConsole? _terminal;

    // Lines also come from threads that do not inherit the value of the call.
    private readonly bool _isQuiet = IsQuiet.Value;

    /// <summary>Uses standard error.</summary>
    public ProgressDisplay()
        : this(Console.IsErrorRedirected
            ? null : AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(Console.Error) }))
    {
    }

    /// <summary>Uses a terminal.</summary>
    /// <param name="terminal">The terminal; null to write lines to standard error.</param>
    internal ProgressDisplay(IAnsiConsole? terminal) => _terminal = terminal;

    /// <summary>Sets whether this call of the program shows progress. Alerts are shown in any case.</summary>
    public static void BeQuiet(bool quiet) => IsQuiet.Value = quiet;

    /// <inheritdoc/>
    public IProgressTask Begin(string name) =>
        IsQuiet.Value ? new HiddenProgress() : _terminal is null ? new ProgressLog(name) : new ProgressBar(_terminal, name);

    /// <inheritdoc/>
    public void Say(string line)
    {
        if (!_isQuiet)
            Alert(line);
    }

    /// <inheritdoc/>
    public void Alert(string line)
    {
        if (_terminal is null)
            Terminal.Warn(line);
        else
            _terminal.Write(new WholeLine(PrintableText.Of(line), Style.Plain));
    }

    private sealed class HiddenProgress : IProgressTask
    {
        public void Show(double? share, string text, IReadOnlyList<ProgressFact>? facts = null)
        {
            // The user asked for none.
        }

        public void Note(string line)
        {
            // The user asked for none.
        }

        public void Dispose()
        {
            // Nothing was shown.
        }
    }
}
