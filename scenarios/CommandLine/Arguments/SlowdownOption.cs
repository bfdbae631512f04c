using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>The option <c>--slowdown</c>. A factor overrides the key <c>live.slowdown</c>.</summary>
/// <param name="takesAuto">Whether the command can choose the factor itself.</param>
internal sealed class SlowdownOption(bool takesAuto)
{
    private const string Auto = "auto";

    private readonly Option<string?> _option = new("--slowdown")
    {
        Description = "Runs a slowed-down scale model: times are multiplied by N, and the load is divided by N. " + (takesAuto
            ? "With --live, `auto` chooses the smallest factor at which this machine sustains the load."
            : "All nodes and drivers of a network need the same factor."),
        HelpName = takesAuto ? "N|auto" : "N",
    };

    /// <summary>Adds the option and its check to a command.</summary>
    public void AddTo(Command command)
    {
        command.Add(_option);
        command.Validators.Add(Validate);
    }

    /// <summary>Whether the command is to choose the factor.</summary>
    public bool IsAuto(CommandResult parsed) => takesAuto && Text(parsed) == Auto;

    /// <summary>The override that the option stands for; empty if it names no factor.</summary>
    public IReadOnlyList<string> Overrides(ParseResult parsed) =>
        Text(parsed.CommandResult) is { } text and not Auto ? [$"live.slowdown={text}"] : [];

    private string? Text(CommandResult parsed) => parsed.GetResult(_option)?.Tokens is [.., Token last] ? last.Value : null;

    private void Validate(CommandResult parsed)
    {
        if (Text(parsed) is not { } text || IsAuto(parsed))
            return;
        if (!double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double factor) || !double.IsFinite(factor))
            parsed.AddError($"--slowdown {text}: a number of at least 1{(takesAuto ? " or `auto`" : "")} was expected, " +
                "for example --slowdown 10.");
        else if (factor < 1)
            parsed.AddError($"--slowdown {text}: the factor must be at least 1, because a run cannot be sped up; " +
                "use 1 for full speed, or for example --slowdown 10.");
    }
}
