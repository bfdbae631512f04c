using System.Text.Encodings.Web;
using System.Text.Json;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace Aurigraph.Live.Logging;

/// <summary>Formats an entry as exactly one line, with its time in UTC, its level and its node.</summary>
internal sealed class LogLineFormatter(LogFormat format, TimeProvider time) : ConsoleFormatter(nameof(LogLineFormatter))
{
    /// <inheritdoc/>
    public override void Write<TState>(in LogEntry<TState> logEntry, IExternalScopeProvider? scopeProvider, TextWriter textWriter)
    {
        string now = time.GetUtcNow().ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'");
        string level = NameOf(logEntry.LogLevel);
        string node = logEntry.Category;
        string message = PrintableText.Of(logEntry.Formatter(logEntry.State, logEntry.Exception));
        textWriter.WriteLine(format == LogFormat.Json
            ? $$"""{"time":"{{now}}","level":"{{level}}","node":"{{Escaped(node)}}","message":"{{Escaped(message)}}"}"""
            : $"{now} {level,-7} {node}: {message}");
    }

    private static string NameOf(LogLevel level) => level switch
    {
        <= LogLevel.Debug => "debug",
        LogLevel.Information => "info",
        LogLevel.Warning => "warning",
        _ => "error",
    };

    private static JsonEncodedText Escaped(string text) => JsonEncodedText.Encode(text, JavaScriptEncoder.UnsafeRelaxedJsonEscaping);
}
