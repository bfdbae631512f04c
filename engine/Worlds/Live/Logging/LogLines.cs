using Aurigraph.Units;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Logging;

/// <summary>Writes finished text to a node's log. The text may quote users and peers, so it never serves as a message template. The
/// category of a logger names its node, or all nodes of a process.</summary>
public static class LogLines
{
    /// <summary>Writes a line at a level.</summary>
    public static void Write(this ILogger log, LogLevel level, string text) => log.Log(level, default, text, null, (line, _) => line);

    /// <summary>Writes a step of normal operation that helps to explain an incident.</summary>
    public static void Inform(this ILogger log, string text) => log.Write(LogLevel.Information, text);

    /// <summary>Writes a problem that the node can live with.</summary>
    public static void Warn(this ILogger log, string text) => log.Write(LogLevel.Warning, text);

    /// <summary>Writes why the node, or a part of it, cannot do its work.</summary>
    public static void Fail(this ILogger log, string text) => log.Write(LogLevel.Error, text);

    /// <summary>Returns the logger for a line about these nodes.</summary>
    public static ILogger For(this ILoggerFactory logs, params IEnumerable<NodeId> nodes) =>
        logs.CreateLogger(string.Join(',', nodes));
}
