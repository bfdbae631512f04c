using System.Diagnostics;
using Aurigraph.Runs.Progress;
using Aurigraph.Units;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace Aurigraph.CommandLine.Output;

/// <summary>Shows a bar with the estimated time left on a terminal, and below it what has been done. Removes both at the end.</summary>
internal sealed class ProgressBar(IAnsiConsole terminal, string name) : IProgressTask
{
    private const int NameMax = 24;
    private const int BarMax = 40;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private readonly TaskCompletionSource _ended = new();
    private readonly Stopwatch _sinceRefresh = Stopwatch.StartNew();
    private readonly TimeLeft _timeLeft = new();
    private Task? _shown;
    private LiveDisplayContext? _context;

    /// <inheritdoc/>
    public void Show(double? share, string text, IReadOnlyList<ProgressFact>? facts = null)
    {
        _timeLeft.Update(share);
        if (_sinceRefresh.Elapsed < Pause)
            return;
        _sinceRefresh.Restart();
        IRenderable lines = share is { } known ? new Rows(Bar(known), Line(text)) : Line($"{name}  {text}");
        _shown ??= Start(lines);
        _context!.UpdateTarget(lines);
    }

    /// <inheritdoc/>
    public void Note(string line) =>
        terminal.Write(new WholeLine(Cut(PrintableText.Of(line), terminal.Profile.Width - 1), new Style(Color.Yellow)));

    /// <inheritdoc/>
    public void Announce(string kind, string text, IReadOnlyList<ProgressFact> facts) =>
        terminal.Write(new WholeLine(PrintableText.Of(text), Style.Plain));

    /// <inheritdoc/>
    public void Dispose()
    {
        _ended.SetResult();
        _shown?.GetAwaiter().GetResult();
    }

    private Task Start(IRenderable first) => terminal.Live(first).AutoClear(true).StartAsync(context =>
    {
        _context = context;
        return _ended.Task;
    });

    private Columns Bar(double share)
    {
        string shown = Cut(name, NameMax);
        string end = $"{(int)(100 * share),3} %{(_timeLeft.Seconds is { } left ? $"  {NumberFormat.Span(Math.Ceiling(left))} left" : "")}";
        int width = Math.Clamp(terminal.Profile.Width - shown.Length - end.Length - 6, 5, BarMax);
        int done = (int)Math.Round(width * Math.Clamp(share, 0, 1));
        (char full, char open) = terminal.Profile.Capabilities.Unicode ? ('━', '─') : ('#', '-');
        return new Columns(new Text(shown), new Markup($"[green]{new string(full, done)}[/][grey]{new string(open, width - done)}[/]"),
            new Text(end)) { Expand = false };
    }

    /// <summary>A line that is cut rather than wrapped, so that the height never changes.</summary>
    private Text Line(string text) => new(Cut(text, terminal.Profile.Width - 1));

    private static string Cut(string text, int width) => text.Length <= width ? text : text[..Math.Max(0, width - 1)] + "…";
}
