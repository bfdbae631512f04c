using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using System.Text.RegularExpressions;
using Aurigraph.CommandLine.Arguments;

namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>A call of the program in a document.</summary>
/// <param name="Arguments">Its arguments, in the syntax of a shell.</param>
/// <param name="ExitCode">The exit code that its comment names, or 0.</param>
internal sealed record ShownCommand(string Arguments, int ExitCode)
{
    private static readonly Regex Call = TextSearch.For(
        @"^\s*(\$ )?(aurigraph-sim|dotnet run --project scenarios/CommandLine -c Release --) (?<arguments>.*?)" +
        @"(\s+#(.*exit code (?<code>\d+))?.*)?$");

    /// <summary>The arguments before a pipe or redirection.</summary>
    public string[] Words => [.. CommandLineParser.SplitCommandLine(Arguments.Replace('\'', '"')).TakeWhile(w => !IsOperator(w))];

    /// <summary>Whether it uses more of a shell than quotes.</summary>
    public bool NeedsShell => TextSearch.For("\"[^\"$]*\"").Replace(Arguments, "").Any(c => "*{$|>&'".Contains(c));

    /// <summary>Whether it runs until it is stopped, or waits for other processes.</summary>
    public bool NeedsOthers => Words[0] is "serve" or "worker" or "node" or "drive" || Words.Contains("--cluster");

    /// <summary>Reads a line; null if it does not call the program.</summary>
    public static ShownCommand? Of(string line) => Call.Match(line) is { Success: true } call
        ? new(call.Groups["arguments"].Value, int.Parse("0" + call.Groups["code"].Value, CultureInfo.InvariantCulture)) : null;

    /// <summary>What the parser of the program refuses.</summary>
    public IEnumerable<string> Errors() => Root().Parse(Words).Errors.Select(e => e.Message).Concat(UnknownNames());

    /// <summary>Commands and options that do not exist. This also suits a call with placeholders.</summary>
    public IEnumerable<string> UnknownNames()
    {
        List<Command> path = [Root()];
        foreach (string word in Words)
            path.AddRange(path[^1].Subcommands.Where(c => c.Name == word));
        return path.Count == 1 && char.IsAsciiLetterLower(Arguments[0]) ? [Words[0]]
            : TextSearch.All(string.Join(' ', Words), "(?<it>--[a-z-]+)").Except(path.SelectMany(c => c.Options).Select(o => o.Name));
    }

    private static bool IsOperator(string word) => word is "|" or ">" or ">>" or "&" or "&&";

    private static RootCommand Root()
    {
        RootCommand root = Program.Root();
        root.Add(CommonArguments.Quiet());
        return root;
    }
}
