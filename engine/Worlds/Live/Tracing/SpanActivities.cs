using System.Diagnostics;
using System.Runtime.CompilerServices;
using Aurigraph.Live.Time;
using Aurigraph.Units;

namespace Aurigraph.Live.Tracing;

/// <summary>Turns spans into the activities that the OpenTelemetry SDK exports.</summary>
internal sealed class SpanActivities : IDisposable
{
    private readonly ActivitySource _source = new("Aurigraph.Live");

    /// <summary>A source creates activities only while it has a listener. The nodes of a process share the name of the source, so the
    /// SDK, which listens by name, would export the spans of each as those of all.</summary>
    private readonly ActivityListener _listener;

    public SpanActivities()
    {
        _listener = new ActivityListener
        {
            ShouldListenTo = source => source == _source,
            Sample = (ref _) => ActivitySamplingResult.AllDataAndRecorded,
        };
        ActivitySource.AddActivityListener(_listener);
    }

    /// <summary>Returns an activity that has ended for each span, with its times by the clock of this host.</summary>
    public Activity[] Of(IReadOnlyList<BatchSpan> spans)
    {
        // A root would take the current activity for its parent.
        Activity.Current = null;
        DateTimeOffset clockZero = DateTimeOffset.UtcNow - SinceClockZero(MonotonicClock.Instance.Now);
        return [.. spans.Select(span => Of(span, clockZero))];
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _listener.Dispose();
        _source.Dispose();
    }

    private static TimeSpan SinceClockZero(VirtualTime time) => new Duration(time.Nanoseconds).ToTimeSpan();

    /// <summary>Other nodes derive the ID of the root from its batch, and .NET has no public way to choose the ID of an activity. The
    /// field belongs to the runtime, so a test checks the ID that is sent.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_spanId")]
    private static extern ref string? SpanIdOf(Activity activity);

    private Activity Of(BatchSpan span, DateTimeOffset clockZero)
    {
        var trace = BatchTrace.Of(span.Batch);
        bool isRoot = span.Name == BatchSpan.Root;
        ActivitySpanId parent = isRoot ? default : ActivitySpanId.CreateFromString(trace.RootId);
        ActivityContext context = new(ActivityTraceId.CreateFromString(trace.TraceId), parent, ActivityTraceFlags.Recorded);
        ActivityKind kind = isRoot ? ActivityKind.Server : ActivityKind.Internal;
        Activity activity = _source.StartActivity(span.Name, kind, context, startTime: clockZero + SinceClockZero(span.Start))!;
        // A tag without a value is left out.
        activity.SetTag("aurigraph.batch", span.Batch.Id.ToString());
        activity.SetTag("aurigraph.index", span.Index?.Value);
        activity.SetTag("aurigraph.transaction", span.Transaction);
        activity.SetTag("aurigraph.transactions", span.Transaction is null ? null : span.Batch.Count);
        activity.SetEndTime((clockZero + SinceClockZero(span.End)).UtcDateTime);
        activity.Stop();
        if (isRoot)
            SpanIdOf(activity) = trace.RootId;
        return activity;
    }
}
