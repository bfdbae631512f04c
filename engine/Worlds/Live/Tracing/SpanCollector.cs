using System.Diagnostics;
using System.Net.Http;
using Aurigraph.Experiment;
using Aurigraph.Units;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using OpenTelemetry;
using OpenTelemetry.Exporter;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace Aurigraph.Live.Tracing;

/// <summary>The OTLP/HTTP port that takes the spans of a node. The SDK encodes and posts them. It neither shows the reply nor, except as
/// an experiment, retries, so this class does. For one thread, which it blocks.</summary>
internal sealed class SpanCollector : IDisposable
{
    /// <summary>Requests with the same spans, if the collector is busy each time.</summary>
    public const int AttemptsMax = 5;

    private readonly SpanActivities _activities = new();
    private readonly ReplyReader _replies;
    private readonly HttpClient _client;
    private readonly OtlpTraceExporter _exporter;
    private readonly TracerProvider _provider;
    private readonly TimeProvider _time;
    private readonly CancellationToken _abandon;

    /// <summary>Prepares the requests of a node. <paramref name="abandon"/> ends all requests and pauses.</summary>
    public SpanCollector(NodeAddress port, NodeId node, string cluster, string version, TimeProvider time, CancellationToken abandon)
    {
        Address = new UriBuilder(Uri.UriSchemeHttp, port.Host, port.Port, "/v1/traces").Uri;
        (_time, _abandon) = (time, abandon);
        _replies = new ReplyReader(time, abandon);
        _client = new HttpClient(_replies) { Timeout = Timeout.InfiniteTimeSpan }; // The reader keeps the time.
        // The variables OTEL_* are meant for the collector of `--otlp`. Its credentials, above all, must not go to Jaeger.
        _exporter = new OtlpTraceExporter(new OtlpExporterOptions
        {
            Endpoint = Address,
            Protocol = OtlpExportProtocol.HttpProtobuf,
            Headers = "",
            Compression = OtlpExportCompression.None,
            HttpClientFactory = () => _client,
        });
        // The provider listens to no source. The exporter learns from it who sends the spans.
        _provider = Sdk.CreateTracerProviderBuilder()
            .ConfigureServices(services => services.AddSingleton<IConfiguration>(new ConfigurationBuilder().Build()))
            .SetResourceBuilder(ResourceBuilder.CreateEmpty()
                .AddService(node.ToString(), cluster, version, autoGenerateServiceInstanceId: false))
            .AddProcessor(new SimpleActivityExportProcessor(_exporter))
            .Build();
    }

    /// <summary>Where requests go.</summary>
    public Uri Address { get; }

    /// <summary>Sends spans, and again while the collector is busy. Returns its last reply.</summary>
    public CollectorReply Send(IReadOnlyList<BatchSpan> spans)
    {
        Activity[] activities = _activities.Of(spans);
        for (int attempt = 1; ; attempt++)
        {
            using Batch<Activity> batch = new(activities, activities.Length);
            _exporter.Export(batch);
            CollectorReply reply = _replies.Take();
            if (!reply.IsBusy)
                return reply;
            // The last attempt has its pause too, so that the next spans do not come sooner than the collector asked.
            Task.Delay(reply.PauseAfter(attempt), _time, _abandon)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
            if (_abandon.IsCancellationRequested || attempt == AttemptsMax)
                return reply;
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _provider.Dispose();
        _exporter.Dispose();
        _client.Dispose();
        _replies.Dispose();
        _activities.Dispose();
    }
}
