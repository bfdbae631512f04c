using System.CommandLine;
using System.CommandLine.Parsing;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>The parser throws when a validator reads a missing, repeated or malformed value. This makes that a usage error.</summary>
internal static class ValidatorGuard
{
    /// <summary>Guards the validators of a command, its options and its subcommands.</summary>
    public static void Apply(Command command)
    {
        Guard(command, command.Validators);
        foreach (Option option in command.Options)
            Guard(command, option.Validators);
        foreach (Command subcommand in command.Subcommands)
            Apply(subcommand);
    }

    private static void Guard<T>(Command command, List<Action<T>> validators) where T : SymbolResult
    {
        Action<T>[] bare = [.. validators];
        validators.Clear();
        validators.AddRange(bare.Select<Action<T>, Action<T>>(validate => result =>
        {
            try
            {
                validate(result);
            }
            catch (InvalidOperationException problem) when (IsFromParser(problem, command))
            {
                result.AddError(problem.Message);
            }
        }));
    }

    // The parser has no exception type of its own, but it names what it could not read. Anything else is a defect of the program.
    private static bool IsFromParser(InvalidOperationException problem, Command command) =>
        command.Options.SelectMany(o => o.Aliases.Append(o.Name)).Append($"'{command.Name}'")
            .Any(name => problem.Message.Contains(name, StringComparison.Ordinal));
}
