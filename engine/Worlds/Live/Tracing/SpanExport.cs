using System.Net.Http;
using System.Net.Http.Headers;
using Aurigraph.Experiment;
using Aurigraph.Live.Logging;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Tracing;

/// <summary>Sends the spans of a node to a collector over OTLP/HTTP: one request at a time, and one each second. Spans that find the queue
/// full, or whose request fails, are dropped, so a slow or dead collector costs the node nothing else. Thread-safe.</summary>
internal sealed class SpanExport : IAsyncDisposable
{
    /// <summary>Maximum number of spans that wait, and so the most that are sent in a second.</summary>
    public const int QueueMax = 1_000;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly HttpClient _client = new(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false }) { Timeout = Timeout };
    private readonly PeriodicTimer _ticks = new(Interval);
    private readonly CancellationTokenSource _abandon = new();
    private readonly Uri _address;
    private readonly SpanSource _source;
    private readonly ILogger _log;
    private readonly Task _sending;
    private List<BatchSpan> _queue = [];
    private long _dropped;
    private bool _isFailing;
    private bool _hasOverflowed;

    /// <summary>Starts the export.</summary>
    /// <param name="collector">The OTLP/HTTP port.</param>
    /// <param name="source">The node.</param>
    /// <param name="log">Gets a line when the export begins to fail, when it works again, and when the queue first overflows.</param>
    public SpanExport(NodeAddress collector, SpanSource source, ILogger log)
    {
        (_address, _source, _log) = (new UriBuilder(Uri.UriSchemeHttp, collector.Host, collector.Port, "/v1/traces").Uri, source, log);
        _sending = RunAsync();
    }

    /// <summary>Spans that were dropped so far.</summary>
    public long Dropped => Interlocked.Read(ref _dropped);

    /// <summary>Queues a span, or drops it. Never waits for the collector.</summary>
    public void Add(BatchSpan span)
    {
        lock (_gate)
        {
            if (_queue.Count < QueueMax)
                _queue.Add(span);
            else
                Interlocked.Increment(ref _dropped);
        }
    }

    /// <summary>Sends what is left, for at most a second.</summary>
    public async ValueTask DisposeAsync()
    {
        _abandon.CancelAfter(StopTimeout);
        _ticks.Dispose();
        await _sending.ConfigureAwait(false);
        _client.Dispose();
        _abandon.Dispose();
    }

    private async Task RunAsync()
    {
        while (await _ticks.WaitForNextTickAsync(CancellationToken.None).ConfigureAwait(false))
            await SendQueueAsync().ConfigureAwait(false);
        await SendQueueAsync().ConfigureAwait(false);
    }

    private async Task SendQueueAsync()
    {
        List<BatchSpan> spans;
        lock (_gate)
            (spans, _queue) = (_queue, []);
        if (spans.Count == 0)
            return;
        string? failure = await PostAsync(spans).ConfigureAwait(false);
        if (failure is not null)
            Interlocked.Add(ref _dropped, spans.Count);
        if (failure is not null && !_isFailing)
        {
            _log.Warn(
                $"spans are dropped, because Jaeger at {_address} does not take them: {failure}; start it, or correct `live.jaeger`.");
        }
        else if (failure is null && _isFailing)
        {
            _log.Inform($"Jaeger takes spans again; {Dropped} were dropped so far.");
        }
        else if (failure is null && spans.Count == QueueMax && !_hasOverflowed)
        {
            _hasOverflowed = true;
            _log.Warn($"spans beyond {QueueMax} a second are dropped, so some traces are incomplete.");
        }
        _isFailing = failure is not null;
    }

    /// <summary>Returns why the collector did not take the spans; null if it did.</summary>
    private async Task<string?> PostAsync(List<BatchSpan> spans)
    {
        using HttpRequestMessage request = new(HttpMethod.Post, _address) { Content = new ReadOnlyMemoryContent(_source.Encode(spans)) };
        request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
        try
        {
            using HttpResponseMessage reply =
                await _client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, _abandon.Token).ConfigureAwait(false);
            return reply.IsSuccessStatusCode ? null : $"it answers with status {(int)reply.StatusCode}";
        }
        catch (HttpRequestException e)
        {
            return e.Message.TrimEnd('.');
        }
        catch (OperationCanceledException)
        {
            return "it does not answer in time";
        }
    }
}
