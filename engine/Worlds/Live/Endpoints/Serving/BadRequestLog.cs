using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Network;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Aurigraph.Live.Endpoints.Serving;

/// <summary>Kestrel's log, which is where it reports the requests that it refuses. Counts those, and drops everything else.</summary>
/// <param name="refusals">Counts the requests.</param>
internal sealed class BadRequestLog(EndpointRefusals refusals) : ILoggerFactory, ILogger
{
    private const string Category = "Microsoft.AspNetCore.Server.Kestrel.BadRequests";
    private const string EventName = "ConnectionBadRequest";
    private const string StallEventName = "ResponseMinimumDataRateNotSatisfied";

    /// <inheritdoc/>
    public ILogger CreateLogger(string categoryName) => categoryName == Category ? this : NullLogger.Instance;

    /// <inheritdoc/>
    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        if (eventId.Name == EventName && exception is BadHttpRequestException refused)
            refusals.AddStatus(refused.StatusCode);
        else if (eventId.Name == StallEventName)
            refusals.Add(RefusalKind.Silence);
    }

    /// <inheritdoc/>
    public bool IsEnabled(LogLevel logLevel) => true;

    /// <inheritdoc/>
    public IDisposable? BeginScope<TState>(TState state) where TState : notnull => null;

    /// <inheritdoc/>
    public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException("This log only counts refused requests.");

    /// <inheritdoc/>
    public void Dispose()
    {
    }
}
