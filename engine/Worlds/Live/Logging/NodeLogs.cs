using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Options;

namespace Aurigraph.Live.Logging;

/// <summary>Opens the log of the nodes of a process. No service container is built, which would add to the start of every node.</summary>
public static class NodeLogs
{
    /// <summary>Lines that may wait for a reader that is slow.</summary>
    private const int WaitingLinesMax = 1000;

    /// <summary>Logs to standard error from a thread of its own. If nobody reads the lines, new ones are dropped, so a full pipe never
    /// holds up a node. Dispose of the result to write the last lines.</summary>
    /// <param name="least">The lowest level that is written.</param>
    /// <param name="format">The form of each line.</param>
    public static ILoggerFactory ToStandardError(LogLevel least, LogFormat format)
    {
        var formatter = new LogLineFormatter(format, TimeProvider.System);
        var settings = new ConfigureOptions<ConsoleLoggerOptions>(console =>
        {
            console.FormatterName = formatter.Name;
            console.LogToStandardErrorThreshold = LogLevel.Trace;
            console.MaxQueueLength = WaitingLinesMax;
            console.QueueFullMode = ConsoleLoggerQueueFullMode.DropWrite;
        });
        var options = new OptionsMonitor<ConsoleLoggerOptions>(
            new OptionsFactory<ConsoleLoggerOptions>([settings], []), [], new OptionsCache<ConsoleLoggerOptions>());
        return Of(new ConsoleLoggerProvider(options, [formatter]), least);
    }

    /// <summary>Passes node and message to a program that hosts the nodes and has an output of its own.</summary>
    /// <param name="say">Takes a line, on any thread. It must not block.</param>
    /// <param name="least">The lowest level that is passed on.</param>
    public static ILoggerFactory To(Action<string> say, LogLevel least) => Of(new RelayedLog(say), least);

    private static LoggerFactory Of(ILoggerProvider provider, LogLevel least)
    {
        var logs = new LoggerFactory([], new LoggerFilterOptions { MinLevel = least });
        logs.AddProvider(provider); // Unlike the constructor, this makes the factory dispose of it.
        return logs;
    }

    private sealed class RelayedLog(Action<string> say, string node = "") : ILoggerProvider, ILogger
    {
        public ILogger CreateLogger(string categoryName) => new RelayedLog(say, categoryName);

        public bool IsEnabled(LogLevel logLevel) => true;

        public IDisposable? BeginScope<TState>(TState state) where TState : notnull => null;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            say($"{node}: {formatter(state, exception)}");

        public void Dispose()
        {
        }
    }
}
