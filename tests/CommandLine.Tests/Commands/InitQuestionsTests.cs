using Aurigraph.CommandLine.Arguments;
using Aurigraph.Scenarios.Drafts;
using Aurigraph.Units;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace Aurigraph.CommandLine.Tests.Commands;

public sealed class InitQuestionsTests
{
    [Fact]
    public void The_questions_describe_a_service_with_values_in_zones()
    {
        using TypingUser user = new(new(StringComparer.Ordinal)
        {
            ["transactions a second"] = "12K",
            ["zones"] = "3",
            ["be final"] = "p99 50ms",
            ["How many values"] = "30M",
            ["How large is each value"] = "1KB",
            ["How large is a transaction"] = "2KB",
            ["contract"] = "20us",
        });

        Needs needs = new InitArguments().Ask(user, "seats");

        Needs expected = new(new DraftChoices("seats") { Rate = 12_000 })
        {
            Zones = 3,
            Finality = Duration.FromMilliseconds(50),
            Percentile = "p99",
            Values = new StoredValues(30_000_000, new ByteCount(1_000)),
            TransactionSize = new ByteCount(2_000),
            Contract = new Duration(20_000),
        };
        Assert.Equal(expected, needs);
    }

    [Fact]
    public void The_usual_answers_state_nothing_and_the_user_learns_what_an_account_holds()
    {
        using TypingUser user = new([]);

        Assert.Equal(new Needs(new DraftChoices("plain")), new InitArguments().Ask(user, "plain"));
        Assert.Contains("balance of 8 bytes", user.Screen, StringComparison.Ordinal);
        Assert.DoesNotContain("How large is each value", user.Screen, StringComparison.Ordinal);
    }

    /// <summary>A terminal whose user answers the questions that contain certain words, and presses Enter at all others.</summary>
    private sealed class TypingUser : IAnsiConsole, IAnsiConsoleInput, IDisposable
    {
        private readonly Dictionary<string, string> _answers;
        private readonly StringWriter _screen = new();
        private readonly IAnsiConsole _terminal;
        private Queue<char> _typing = [];

        public TypingUser(Dictionary<string, string> answers)
        {
            _answers = answers;
            _terminal = AnsiConsole.Create(new AnsiConsoleSettings { Ansi = AnsiSupport.No, Out = new AnsiConsoleOutput(_screen) });
            _terminal.Profile.Capabilities.Interactive = true;
            _terminal.Profile.Width = 200;
        }

        public string Screen => _screen.ToString();

        public Profile Profile => _terminal.Profile;

        public IAnsiConsoleCursor Cursor => _terminal.Cursor;

        public IAnsiConsoleInput Input => this;

        public IExclusivityMode ExclusivityMode => _terminal.ExclusivityMode;

        public RenderPipeline Pipeline => _terminal.Pipeline;

        public void Clear(bool home) => _terminal.Clear(home);

        public void Write(IRenderable renderable) => _terminal.Write(renderable);

        public void WriteAnsi(Action<AnsiWriter> action) => _terminal.WriteAnsi(action);

        public bool IsKeyAvailable() => true;

        public ConsoleKeyInfo? ReadKey(bool intercept)
        {
            if (_typing.Count == 0)
            {
                string question = Screen.Split('\n')[^1];
                string? words = _answers.Keys.FirstOrDefault(key => question.Contains(key, StringComparison.Ordinal));
                // An answer is given once, so that a refused one does not repeat for ever.
                _typing = new(words is not null && _answers.Remove(words, out string? answer) ? answer + '\r' : "\r");
            }
            char typed = _typing.Dequeue();
            return new ConsoleKeyInfo(typed, typed == '\r' ? ConsoleKey.Enter : ConsoleKey.None, shift: false, alt: false, control: false);
        }

        public Task<ConsoleKeyInfo?> ReadKeyAsync(bool intercept, CancellationToken cancellationToken) =>
            Task.FromResult(ReadKey(intercept));

        public void Dispose() => _screen.Dispose();
    }
}
