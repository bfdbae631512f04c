using System.CommandLine;
using System.CommandLine.Completions;
using System.CommandLine.Parsing;
using System.Globalization;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>Arguments and options that several commands share.</summary>
internal static class CommonArguments
{
    /// <summary>Argument for one scenario.</summary>
    public static Argument<string> File(string name = "FILE") => new(name)
    {
        Description = $"A scenario file, or the name of a catalog scenario (see `{ProgramName.Text} list`).",
        // Without it, the help would list all catalog names in its place.
        HelpName = name,
        Validators = { RefuseEmpty },
        CompletionSources = { CatalogNames },
    };

    /// <summary>Argument for several scenarios.</summary>
    public static Argument<string[]> Files() => new("FILE")
    {
        Description = $"Scenario files, or names of catalog scenarios (see `{ProgramName.Text} list`).",
        Arity = ArgumentArity.OneOrMore,
        // Without it, the help would list all catalog names in its place.
        HelpName = "FILE",
        Validators = { RefuseEmpty, RefuseOptions },
        CompletionSources = { CatalogNames },
    };

    /// <summary>Option that overrides keys.</summary>
    public static Option<string[]> Set() => new("--set")
    {
        Description = "Overrides a key, for example --set batching.maxDelay=5ms. Can be repeated. If a key is set twice, " +
            "the last value applies.",
        HelpName = "PATH=VALUE",
        AllowMultipleArgumentsPerToken = false,
    };

    /// <summary>Option that overrides the seed.</summary>
    public static Option<ulong?> Seed() =>
        new("--seed") { Description = "Overrides the seed of the scenario.", HelpName = "N", CustomParser = ReadSeed };

    /// <summary>Option for the output folder.</summary>
    /// <param name="description">Description of the option.</param>
    public static Option<string> Output(string description) =>
        new("--out") { Description = description, HelpName = "DIR", DefaultValueFactory = _ => "results" };

    /// <summary>Option that prints the result as JSON.</summary>
    public static Option<bool> Json(string description = "Prints only the result, as JSON, to standard output.") =>
        new("--json") { Description = description };

    /// <summary>Option that writes what was checked as JUnit XML.</summary>
    public static Option<string?> JUnit() => new("--junit")
    {
        Description = "Writes each condition that was checked as a test case to this file, as JUnit XML for CI servers.",
        HelpName = "FILE",
    };

    /// <summary>Option of all commands that hides the progress.</summary>
    public static Option<bool> Quiet() =>
        new("--quiet", "-q") { Description = "Shows no progress, only results and errors.", Recursive = true };

    /// <summary>Adds an error if an option that names a file or folder has an empty value.</summary>
    public static void RefuseEmptyPath(OptionResult given)
    {
        if (given.Option.HelpName is "FILE" or "DIR" && given.Tokens.Any(t => string.IsNullOrWhiteSpace(t.Value)))
        {
            given.AddError($"{given.Option.Name}: the name of a {(given.Option.HelpName == "DIR" ? "folder" : "file")} was expected and an "
                + "empty one was given.");
        }
    }

    /// <summary>All overrides of the command line, with the seed last.</summary>
    public static IReadOnlyList<string> Overrides(string[]? set, ulong? seed) =>
        seed is null ? set ?? [] : [.. set ?? [], string.Create(CultureInfo.InvariantCulture, $"seed={seed}")];

    /// <summary>The files without duplicates.</summary>
    public static IReadOnlyList<string> Distinct(IReadOnlyList<string> files) =>
        [.. files.DistinctBy(Path.GetFullPath, StringComparer.Ordinal)];

    /// <summary>The misspelt options that an argument has taken for names of files.</summary>
    public static IEnumerable<string> OptionsIn(ArgumentResult argument) => argument.Tokens.Select(token => token.Value)
        .Where(word => word.StartsWith("--", StringComparison.Ordinal) && !Path.Exists(word));

    private static void RefuseOptions(ArgumentResult argument)
    {
        foreach (string option in OptionsIn(argument))
            argument.AddError($"{option}: this command has no such option.");
    }

    private static IEnumerable<CompletionItem> CatalogNames(CompletionContext context) =>
        Catalog.BuiltIn.Scenarios().Select(s => new CompletionItem(s.Name, detail: s.Description));

    private static void RefuseEmpty(ArgumentResult argument)
    {
        if (argument.Tokens.Any(t => string.IsNullOrWhiteSpace(t.Value)))
            argument.AddError($"{argument.Argument.Name}: the name of a scenario was expected and an empty one was given.");
    }

    private static ulong? ReadSeed(ArgumentResult argument)
    {
        string text = argument.Tokens[0].Value;
        if (ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ulong seed))
            return seed;
        argument.AddError($"--seed {text}: a whole number from 0 to {ulong.MaxValue} was expected, for example --seed 42.");
        return null;
    }
}
