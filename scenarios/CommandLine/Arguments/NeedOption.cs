using System.CommandLine;
using Aurigraph.Scenarios.Drafts;
using Spectre.Console;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>One thing that <c>init</c> wants to know, as an option and as a question.</summary>
/// <param name="Option">The option.</param>
/// <param name="Expected">What a value must be, for messages.</param>
/// <param name="Apply">Adds a value to the needs; null if the value is bad.</param>
internal sealed record NeedOption(Option<string> Option, string Expected, Func<Needs, string, Needs?> Apply)
{
    /// <summary>Adds the option and its check to a command.</summary>
    public void AddTo(Command command) => ArgumentReading.Declare(command, [Option], reading =>
    {
        if (reading.Text(Option) is { } text && Apply(new Needs(new DraftChoices("")), text) is null)
            reading.Add(Option, $"{Expected} was expected");
    });

    /// <summary>Asks until the answer is good. The usual answer leaves the needs as they are.</summary>
    public Needs Ask(IAnsiConsole terminal, Needs needs, string question, string usual)
    {
        string answer = terminal.Prompt(new TextPrompt<string>(question)
        {
            Validator = text => text == usual || Apply(needs, text) is not null ? ValidationResult.Success()
                : ValidationResult.Error($"Write {Expected.TrimEnd(',')}."),
        }.DefaultValue(usual));
        return answer == usual ? needs : Apply(needs, answer)!;
    }
}
