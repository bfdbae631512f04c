using System.CommandLine;
using System.CommandLine.Completions;
using System.CommandLine.Help;
using System.CommandLine.Parsing;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Commands;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.History;
using Aurigraph.Live.Nodes;
using Aurigraph.Scenarios.Hosting;
using Aurigraph.Testbed.Processes;
using Aurigraph.Testbed.Workers;
using Aurigraph.Units;

namespace Aurigraph.CommandLine;

/// <summary>The command <c>aurigraph-sim</c>. It only connects the libraries that do the work.</summary>
public static class Program
{
    private static readonly string Description = $"""
        Predicts how an Aurigraph network performs on given hardware, before you buy it.

        `{ProgramName.Text} list` shows the included scenarios.
        Exit codes: 0 success and thresholds hold, 1 internal error, 2 wrong file or command line,
        3 a threshold or a check failed, 4 safety violation, 130 cancelled with partial results.
        """;

    private static readonly string HelpHint = $"See `{ProgramName.Text} --help`, or `--help` after a command.";

    /// <summary>Runs a command line.</summary>
    /// <returns>See <see cref="ExitCode"/>.</returns>
    public static int Main(string[] arguments)
    {
        try
        {
            if (StartsNodes(arguments))
                MachineCode.Ensure(Console.Error.WriteLine, CancellationToken.None);
            if (arguments is ["node", ..] && ThisProcess.IsProgram)
                NodeEnvironment.RestartIfMissing();
            StudyRuntime.RestartIfStudy(arguments);
            StartupProfile.Start(arguments);
            return Invoke(arguments);
        }
        catch (Exception problem) when (problem is ClusterException or HistoryException)
        {
            return Terminal.Refuse($"aurigraph-sim: {problem.Message}");
        }
        catch (FaultyApplicationException problem)
        {
            return Terminal.Refuse($"aurigraph-sim: {problem.Message}.");
        }
        catch (Exception problem)
        {
            return Fail(problem);
        }
    }

    /// <summary>Whether the process is a node, or offers its machine for nodes.</summary>
    private static bool StartsNodes(string[] arguments) =>
        arguments is ["node", _, _, ..] || (arguments is ["worker", ..] && arguments.Contains("--as-host"));

    private static int Invoke(string[] arguments)
    {
        // Values may begin with @. Response files are not supported.
        Option<bool> quiet = CommonArguments.Quiet();
        // A live run starts many nodes at once, and they need no other command.
        IReadOnlyList<CommandGroup> groups = arguments is ["node", ..] ? [new("", [NodeCommand.Create()])] : CommandGroup.All();
        RootCommand root = RootOf(groups);
        root.Add(quiet);
        ParseResult parsed = root.Parse(arguments, new ParserConfiguration { ResponseFileTokenReplacer = null });
        // A shell asks for the words that can follow an unfinished command line.
        bool isCompletion = root.Directives.OfType<SuggestDirective>().Any(d => parsed.GetResult(d) is not null);
        if (parsed.Errors.Count > 0 && !isCompletion)
            return Terminal.Refuse(
                [.. parsed.Errors.Select(e => $"aurigraph-sim: {e.Message}").Distinct(), .. Corrections(parsed), HelpHint]);
        if (parsed.Action is HelpAction && parsed.CommandResult.Command == root)
        {
            Terminal.Print(HelpOverview.Lines(root, groups, Terminal.Width));
            return ExitCode.Done;
        }
        ProgressDisplay.BeQuiet(parsed.GetValue(quiet));
        return parsed.Invoke(new InvocationConfiguration { ProcessTerminationTimeout = null, EnableDefaultExceptionHandler = false });
    }

    /// <summary>Suggests the commands and options that were probably meant.</summary>
    private static IEnumerable<string> Corrections(ParseResult parsed)
    {
        Command command = parsed.CommandResult.Command;
        IEnumerable<string> takenForFiles = parsed.CommandResult.Children.OfType<ArgumentResult>().SelectMany(CommonArguments.OptionsIn);
        return parsed.UnmatchedTokens.Concat(takenForFiles).Select(t => (Written: t, Meant: t.StartsWith("--", StringComparison.Ordinal)
            ? OptionMeant(t, command)
            : NearestName.Of(t, command.Subcommands.Select(c => c.Name))))
            .Where(c => c.Meant is not null).Select(c => $"Did you mean `{c.Meant}` instead of `{c.Written}`?");
    }

    private static string? OptionMeant(string written, Command command) =>
        NearestName.Of(RateOption.IsMeantBy(written) ? "rate" : written[2..], command.Options.Select(o => o.Name.TrimStart('-')))
            is { } option ? $"--{option}" : null;

    /// <summary>All commands with their options.</summary>
    internal static RootCommand Root() => RootOf(CommandGroup.All());

    private static RootCommand RootOf(IReadOnlyList<CommandGroup> groups)
    {
        var root = new RootCommand(Description);
        foreach (Command command in groups.SelectMany(g => g.Commands))
            root.Add(command);
        foreach (Option option in root.Subcommands.SelectMany(c => c.Options))
            option.Validators.Add(CommonArguments.RefuseEmptyPath);
        root.SetAction(_ => Terminal.Refuse(
            $"aurigraph-sim: a command was expected: {string.Join(", ", root.Subcommands.Select(c => c.Name))}.", HelpHint));
        foreach (VersionOption version in root.Options.OfType<VersionOption>())
            version.Action = new PrintVersion();
        ValidatorGuard.Apply(root);
        return root;
    }

    /// <summary>Prints why a command ended. The program reads and writes only where the user told it to, so an I/O error is an error on
    /// the command line; its message names the path.</summary>
    private static int Fail(Exception problem)
    {
        bool isPath = problem is IOException or UnauthorizedAccessException;
        try
        {
            Console.Error.WriteLine(problem is FileTooLongException tooLong
                ? $"aurigraph-sim: {PrintableText.Of(tooLong.Path)}: {tooLong.Message}; check that it is the right file, or shorten it."
                : isPath
                ? $"aurigraph-sim: {PrintableText.Of(problem.Message).TrimEnd('.')}; " +
                "name another path, or free space and permissions there."
                : "aurigraph-sim: internal error; please report it to the project with the scenario, " +
                $"the command line and this text:\n{problem}");
        }
        catch (Exception lost) when (lost is IOException or UnauthorizedAccessException)
        {
            // Standard error is not available either, so only the exit code reports the error.
        }
        return isPath ? ExitCode.Usage : ExitCode.Internal;
    }
}
