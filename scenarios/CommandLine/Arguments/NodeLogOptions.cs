using System.CommandLine;
using Aurigraph.Live.Logging;
using Microsoft.Extensions.Logging;

namespace Aurigraph.CommandLine.Arguments;

/// <summary><c>--log-level</c> and <c>--log-format</c>: what a node writes to standard error.</summary>
internal sealed class NodeLogOptions
{
    private readonly Option<string> _level = new Option<string>("--log-level")
    {
        Description = "The lowest level in the log on standard error: debug, info, warning or error.",
        HelpName = "LEVEL",
        DefaultValueFactory = _ => "info",
    }.AcceptOnlyFromAmong("debug", "info", "warning", "error");

    private readonly Option<string> _format = new Option<string>("--log-format")
    {
        Description = "The form of the log's lines: text or json. Default: json with --json, otherwise text.",
        HelpName = "FORMAT",
    }.AcceptOnlyFromAmong("text", "json");

    /// <summary>Adds the options to a command.</summary>
    public void AddTo(Command command)
    {
        command.Add(_level);
        command.Add(_format);
    }

    /// <summary>Opens the log.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="prefersJson">Whether the command's other output is JSON.</param>
    public ILoggerFactory Open(ParseResult parsed, bool prefersJson)
    {
        LogLevel least = parsed.GetValue(_level) switch
        {
            "debug" => LogLevel.Debug,
            "warning" => LogLevel.Warning,
            "error" => LogLevel.Error,
            _ => LogLevel.Information,
        };
        bool isJson = parsed.GetValue(_format) is { } format ? format == "json" : prefersJson;
        return NodeLogs.ToStandardError(least, isJson ? LogFormat.Json : LogFormat.Text);
    }
}
