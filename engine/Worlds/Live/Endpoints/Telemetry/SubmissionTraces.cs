using System.Diagnostics;
using Aurigraph.Units;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Telemetry;

/// <summary>Traces submissions with one span each. If the client sends a trace context (W3C Trace Context), the span becomes part of that
/// trace. Costs nothing while no listener is attached.</summary>
/// <param name="node">The node.</param>
internal sealed class SubmissionTraces(NodeId node) : IDisposable
{
    private readonly ActivitySource _source = new(NameFor(node));

    /// <summary>Name of a node's activity source. It tells nodes in the same process apart.</summary>
    public static string NameFor(NodeId node) => $"Aurigraph.Live.{node}.Submissions";

    /// <summary>Starts the span of a submission; null while no listener is attached.</summary>
    public Activity? Begin(HttpRequest request)
    {
        bool isTraced = ActivityContext.TryParse(
            request.Headers.TraceParent, request.Headers.TraceState, isRemote: true, out ActivityContext parent);
        return _source.StartActivity("submit transaction", ActivityKind.Server, isTraced ? parent : default);
    }

    /// <summary>Records the outcome of a submission.</summary>
    /// <param name="span">The span; null while no listener is attached.</param>
    /// <param name="id">ID of the transaction.</param>
    /// <param name="rejection">Why it was rejected; null if it was admitted.</param>
    public static void End(Activity? span, string id, string? rejection)
    {
        span?.SetTag("aurigraph.transaction", id);
        if (rejection is not null)
            span?.SetTag("aurigraph.rejection", rejection).SetStatus(ActivityStatusCode.Error, rejection);
    }

    public void Dispose() => _source.Dispose();
}
