using System.Text.RegularExpressions;
using Aurigraph.CommandLine.Output;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Progress;
using Spectre.Console;

namespace Aurigraph.CommandLine.Tests.Output;

public sealed partial class ProgressDisplayTests : IDisposable
{
    private readonly StringWriter _screen = new();
    private readonly IAnsiConsole _terminal;
    private readonly ProgressDisplay _display;

    public ProgressDisplayTests()
    {
        _terminal = AnsiConsole.Create(new AnsiConsoleSettings
        {
            Ansi = AnsiSupport.Yes,
            Interactive = InteractionSupport.Yes,
            Out = new AnsiConsoleOutput(_screen),
        });
        _terminal.Profile.Width = 80;
        _display = new ProgressDisplay(_terminal);
    }

    public void Dispose() => _screen.Dispose();

    [Fact]
    public void A_terminal_shows_the_share_and_the_text()
    {
        using IProgressTask task = _display.Begin("small");

        // Updates that follow the last one too soon are skipped.
        Assert.True(SpinWait.SpinUntil(() => Shows(task, "2 s of [4 s]"), Stuck.After));
        Assert.Contains("50 %", _screen.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public Task A_quiet_display_shows_alerts_but_no_lines_of_progress() => Task.Run(() =>
    {
        ProgressDisplay.BeQuiet(quiet: true);
        var quiet = new ProgressDisplay(_terminal);

        quiet.Say("Fitting the costs.");
        quiet.Alert("It failed.");

        Assert.Equal("It failed.", Escape().Replace(_screen.ToString(), "").Trim());
    });

    [Fact]
    public void Nothing_is_wider_than_the_terminal()
    {
        _terminal.Profile.Width = 60;
        _terminal.Profile.Capabilities.ColorSystem = ColorSystem.NoColors;
        using (IProgressTask task = _display.Begin(new string('n', 70)))
            Assert.True(SpinWait.SpinUntil(() => Shows(task, "wwww", text: new string('w', 90)), Stuck.After));

        string[] lines = Escape().Replace(_screen.ToString(), "").Split(['\n', '\r'], StringSplitOptions.RemoveEmptyEntries);
        Assert.InRange(lines.Max(l => l.Length), 1, 60);
    }

    [Fact]
    public async Task Without_a_terminal_progress_is_a_line_of_keys_and_values()
    {
        var said = new CapturedConsole();
        await Task.Run(() =>
        {
            said.Capture();
            using IProgressTask task = new ProgressDisplay(null).Begin("small");
            task.Show(0.25, "1 s of 4 s");
            SpinWait.SpinUntil(
                () =>
                {
                    task.Show(0.5, "2 s of 4 s", [new("seconds", "2"), new("of", "4")]);
                    return said.Error.Length > 0;
                },
                Stuck.After);
        });

        Assert.Matches(@"^progress task=small percent=50 seconds=2 of=4 secondsLeft=[0-9]+\n$", said.Error.ReplaceLineEndings("\n"));
    }

    [Fact]
    public async Task Without_a_terminal_the_last_line_says_once_that_the_task_is_complete()
    {
        var said = new CapturedConsole();
        await Task.Run(() =>
        {
            said.Capture();
            using IProgressTask task = new ProgressDisplay(null).Begin("small");
            SpinWait.SpinUntil(
                () =>
                {
                    task.Show(0.5, "half");
                    return said.Error.Length > 0;
                },
                Stuck.After);
            task.Show(1, "all");
            task.Show(1, "all");
        });

        Assert.Matches(@"^progress task=small percent=50 .*\nprogress task=small percent=100 .*\n$", said.Error.ReplaceLineEndings("\n"));
    }

    [Fact]
    public void A_bar_is_absent_if_the_share_is_unknown()
    {
        using IProgressTask task = _display.Begin("capacity");

        Assert.True(SpinWait.SpinUntil(() => Shows(task, "12 probes", null), Stuck.After));
        Assert.DoesNotContain("%", _screen.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Lines_are_not_wrapped_while_progress_is_shown()
    {
        string line = string.Join(' ', Enumerable.Repeat("word", 50));
        using (IProgressTask task = _display.Begin("small"))
        {
            Assert.True(SpinWait.SpinUntil(() => Shows(task, "2 s of 4 s"), Stuck.After));
            _display.Say(line);
        }
        _display.Say("after");

        Assert.Contains(line, _screen.ToString(), StringComparison.Ordinal);
        Assert.EndsWith("after\n", _screen.ToString().ReplaceLineEndings("\n"), StringComparison.Ordinal);
    }

    [Fact]
    public void An_early_result_stays_on_a_terminal_in_words()
    {
        using (IProgressTask task = _display.Begin("capacity"))
            task.Announce("estimate", "knee near 5.3K TPS", [new("tps", "5258")]);

        Assert.Equal("knee near 5.3K TPS\n", Escape().Replace(_screen.ToString(), "").ReplaceLineEndings("\n"));
    }

    private bool Shows(IProgressTask task, string expected, double? share = 0.5, string? text = null)
    {
        task.Show(share, text ?? expected);
        return _screen.ToString().Contains(expected, StringComparison.Ordinal);
    }

    [GeneratedRegex("\u001b\\[[0-9;?]*[A-Za-z]", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Escape();
}
