using System.CommandLine;
using System.CommandLine.Parsing;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>The parser throws when a validator reads a missing, repeated or malformed value. This makes that a usage error.</summary>
internal static class ValidatorGuard
{
    /// <summary>Guards the validators of a command, its options and its subcommands.</summary>
    public static void Apply(Command command)
    {
        Guard(command.Validators);
        foreach (Option option in command.Options)
            Guard(option.Validators);
        foreach (Command subcommand in command.Subcommands)
            Apply(subcommand);
    }

    private static void Guard<T>(List<Action<T>> validators) where T : SymbolResult
    {
        Action<T>[] bare = [.. validators];
        validators.Clear();
        validators.AddRange(bare.Select<Action<T>, Action<T>>(validate => result =>
        {
            try
            {
                validate(result);
            }
            catch (InvalidOperationException problem) when (IsFromParser(problem))
            {
                result.AddError(problem.Message);
            }
        }));
    }

    // The parser has no exception type of its own. The same type from other code is a defect, not an error of the user.
    private static bool IsFromParser(InvalidOperationException problem) => problem.TargetSite?.Module == typeof(Command).Module;
}
