using System.CommandLine;
using Aurigraph.CommandLine.Output;
using Aurigraph.History;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>Declares and reads the options that choose a history.</summary>
internal sealed class HistoryOptions
{
    private readonly Option<string?> _location = new("--history")
    {
        Description = "History of results: a SQLite file, or the connection string of a PostgreSQL database. Default: " +
            $"the environment variable {HistoryLocation.Variable}, or else {HistoryLocation.DefaultFile}.",
        HelpName = "FILE",
    };

    private readonly Option<bool> _off = new("--no-history") { Description = "Does not record the result in the history." };

    /// <summary>Adds the options to a command that records results.</summary>
    public void AddToRecorder(Command command)
    {
        AddTo(command);
        command.Add(_off);
    }

    /// <summary>Adds the option to a command that reads a history.</summary>
    public void AddTo(Command command) => command.Add(_location);

    /// <summary>Returns what records the results of a command.</summary>
    public HistoryRecorder Recorder(ParseResult parsed) =>
        new(parsed.GetValue(_off) ? null : Location(parsed), warning => Terminal.Warn($"aurigraph-sim: {warning}"));

    /// <summary>Returns where the history is; null if it is switched off.</summary>
    /// <exception cref="HistoryException">The connection string has an error.</exception>
    public HistoryLocation? Location(ParseResult parsed)
    {
        string? named = parsed.GetValue(_location) ?? Environment.GetEnvironmentVariable(HistoryLocation.Variable);
        return named == "none" ? null : HistoryLocation.Parse(string.IsNullOrWhiteSpace(named) ? HistoryLocation.DefaultFile : named);
    }

    /// <summary>Returns where the history to read is.</summary>
    /// <exception cref="HistoryException">It is switched off.</exception>
    public HistoryLocation Existing(ParseResult parsed) => Location(parsed) ?? throw new HistoryException(
        $"{HistoryLocation.Variable} is `none`, so there is no history to read. Name one with --history.");
}
