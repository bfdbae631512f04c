using System.CommandLine;
using Aurigraph.CommandLine.Output;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Units;
using Aurigraph.Worlds.Events;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>The options of <c>run</c> that write the events of all nodes to a file.</summary>
internal sealed class EventLogOptions
{
    private const string Full = "full";

    private readonly Option<string?> _file = new("--log")
    {
        Description = "Writes the events of all nodes to this file, one per line. Required for --log-level, --nodes, --from and --to.",
        HelpName = "FILE",
    };

    private readonly Option<string> _level = new Option<string>("--log-level")
    {
        Description = "`short` logs elections, membership changes, snapshots and stalls. `full` also logs each batch, log entry " +
            "and protocol message.",
        DefaultValueFactory = _ => "short",
    }.AcceptOnlyFromAmong("short", Full);

    private readonly EventSelection _selection = new();

    /// <summary>All options.</summary>
    public IEnumerable<Option> All => [_file, _level, .. _selection.All];

    /// <summary>Checks that no other option is given without <c>--log</c>.</summary>
    public void Validate(System.CommandLine.Parsing.CommandResult parsed)
    {
        if (parsed.GetValue(_file) is null && All.Skip(1).FirstOrDefault(o => parsed.GetResult(o) is { Implicit: false }) is { } lone)
            parsed.AddError($"{lone.Name} needs --log FILE; add it or remove {lone.Name}.");
    }

    /// <summary>Opens the log.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="experiment">The scenario, whose nodes may be named.</param>
    /// <returns>The log, and null; or what is wrong. Both are null without <c>--log</c>.</returns>
    public (EventLogFile? Log, string? Error) Open(ParseResult parsed, ExperimentDefinition experiment)
    {
        if (parsed.GetValue(_file) is not { } path)
            return (null, null);
        (EventFilter selected, string? error) = _selection.Read(parsed, experiment);
        if (error is not null)
            return (null, error);
        try
        {
            return IsForeign(path)
                ? (null, $"--log: {path} exists and is not a log; name another file.")
                : (new EventLogFile(path, selected with { IsFull = parsed.GetValue(_level) == Full }, line => Terminal.Warn(line)), null);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            return (null, $"--log: {path} cannot be written: {problem.Message} Name a file in a folder that exists and is writable.");
        }
    }

    /// <summary>Whether a file has contents other than an earlier log, such as a scenario named by mistake.</summary>
    private static bool IsForeign(string path)
    {
        if (InputFile.LengthOf(path) == 0)
            return false;
        using StreamReader reader = File.OpenText(path);
        char[] start = new char[200];
        string line = new string(start, 0, reader.ReadBlock(start)).Split('\n', '\r')[0];
        return !(line.Split(' ', StringSplitOptions.RemoveEmptyEntries) is [_, var node, ..] && NodeId.TryParse(node, out _));
    }
}
