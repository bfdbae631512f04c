using Aurigraph.Experiment;
using Aurigraph.Live.Logging;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;
using OpenTelemetry;

namespace Aurigraph.Live.Tracing;

/// <summary>Queues the spans of a node, and sends them each second on a thread of the OpenTelemetry SDK, one request at a time. Spans that
/// find the queue full, or that the collector does not take, are dropped, so a slow or dead collector costs the node nothing else.
/// Thread-safe.</summary>
internal sealed class SpanExport : BaseExporter<BatchSpan>, IAsyncDisposable
{
    /// <summary>Maximum number of spans that wait, and so the most that are sent in a second.</summary>
    public const int QueueMax = 1_000;

    private const int IntervalMs = 1_000;
    private const int StopTimeoutMs = 1_000;

    private readonly CancellationTokenSource _abandon;
    private readonly SpanCollector _collector;
    private readonly SpanQueue _queue;
    private readonly ILogger _log;

    /// <summary>The SDK does not tell what its queue drops, so <see cref="Add"/> keeps the bound.</summary>
    private int _waiting;
    private long _dropped;

    // Only the thread of the SDK uses these.
    private bool _isFailing;
    private bool _hasRejected;
    private bool _hasOverflowed;

    /// <summary>Starts the export.</summary>
    /// <param name="collector">The OTLP/HTTP port.</param>
    /// <param name="node">The node, which is the service of its spans.</param>
    /// <param name="cluster">Name of the cluster.</param>
    /// <param name="version">Version of the program.</param>
    /// <param name="log">Gets a line when the export begins to fail, when it works again, when the collector first rejects some spans,
    /// and when the queue first overflows.</param>
    /// <param name="time">Clock for timeouts and pauses; null for the real one.</param>
    public SpanExport(NodeAddress collector, NodeId node, string cluster, string version, ILogger log, TimeProvider? time = null)
    {
        time ??= TimeProvider.System;
        _log = log;
        _abandon = new CancellationTokenSource(Timeout.InfiniteTimeSpan, time);
        _collector = new SpanCollector(collector, node, cluster, version, time, _abandon.Token);
        _queue = new SpanQueue(this);
    }

    /// <summary>Spans that were dropped so far.</summary>
    public long Dropped => Interlocked.Read(ref _dropped);

    /// <summary>Queues a span, or drops it. Never waits for the collector.</summary>
    public void Add(BatchSpan span)
    {
        if (Interlocked.Increment(ref _waiting) <= QueueMax)
        {
            _queue.OnEnd(span);
            return;
        }
        Interlocked.Decrement(ref _waiting);
        Interlocked.Increment(ref _dropped);
    }

    /// <inheritdoc/>
    public override ExportResult Export(in Batch<BatchSpan> batch)
    {
        List<BatchSpan> spans = [];
        foreach (BatchSpan span in batch)
            spans.Add(span);
        Interlocked.Add(ref _waiting, -spans.Count);
        CollectorReply reply = _collector.Send(spans);
        Interlocked.Add(ref _dropped, reply.Failure is null ? Math.Clamp(reply.Rejected, 0, spans.Count) : spans.Count);
        Report(reply, spans.Count);
        return reply.Failure is null ? ExportResult.Success : ExportResult.Failure;
    }

    /// <summary>Sends what is left, for at most a second.</summary>
    public async ValueTask DisposeAsync()
    {
        // Once abandoned, every request fails at once, so the queue drains.
        _abandon.CancelAfter(StopTimeoutMs);
        await Task.Run(() => _queue.Shutdown(), CancellationToken.None).ConfigureAwait(false);
        _queue.Dispose();
        _collector.Dispose();
        _abandon.Dispose();
    }

    private void Report(CollectorReply reply, int sent)
    {
        if (reply.Failure is { } failure)
        {
            if (!_isFailing)
                _log.Warn($"spans are dropped, because Jaeger at {_collector.Address} does not take them: {failure}; {reply.Remedy}.");
            _isFailing = true;
            return;
        }
        if (_isFailing)
            _log.Inform($"Jaeger takes spans again; {Dropped} were dropped so far.");
        _isFailing = false;
        if (reply.Rejected > 0 && !_hasRejected)
        {
            _hasRejected = true;
            string reason = reply.Reason.Length > 0 ? reply.Reason : "it gives no reason";
            _log.Warn($"Jaeger rejected {reply.Rejected} of {sent} spans, so some traces are incomplete: {reason}");
        }
        if (sent == QueueMax && !_hasOverflowed)
        {
            _hasOverflowed = true;
            _log.Warn($"spans beyond {QueueMax} a second are dropped, so some traces are incomplete.");
        }
    }

    /// <summary>The SDK sends a full batch at once. This one never fills, so the SDK always waits for the interval.</summary>
    private sealed class SpanQueue(SpanExport export) : BatchExportProcessor<BatchSpan>(
        export, maxQueueSize: QueueMax + 1, scheduledDelayMilliseconds: IntervalMs, maxExportBatchSize: QueueMax + 1);
}
