using OpenTelemetry;
using OpenTelemetry.Exporter;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace Aurigraph.Live.Endpoints.Telemetry;

/// <summary>Sends metrics and traces of submissions to an OpenTelemetry collector.</summary>
internal sealed class OtlpExport : IDisposable
{
    private const int TraceIntervalMs = 1_000;

    private readonly MetricInstruments _instruments;
    private readonly MeterProvider _metrics;
    private readonly TracerProvider _traces;

    /// <summary>Starts the export.</summary>
    public OtlpExport(EndpointContext context, Uri collector)
    {
        int timeoutMs = (int)context.Settings.OtlpTimeout.TotalMilliseconds;
        _instruments = new MetricInstruments(context);
        _metrics = Sdk.CreateMeterProviderBuilder()
            .ConfigureResource(Describe)
            .AddMeter(MetricInstruments.NameFor(context.View.Id))
            .AddOtlpExporter((exporter, reader) =>
            {
                To(exporter, collector, "v1/metrics", timeoutMs);
                reader.PeriodicExportingMetricReaderOptions = new PeriodicExportingMetricReaderOptions
                {
                    ExportIntervalMilliseconds = (int)context.Settings.OtlpInterval.TotalMilliseconds,
                    ExportTimeoutMilliseconds = timeoutMs,
                };
            })
            .Build();
        _traces = Sdk.CreateTracerProviderBuilder()
            .ConfigureResource(Describe)
            .AddSource(SubmissionTraces.NameFor(context.View.Id))
            .SetSampler(new AlwaysOnSampler())
            .AddOtlpExporter(exporter =>
            {
                To(exporter, collector, "v1/traces", timeoutMs);
                exporter.BatchExportProcessorOptions.ScheduledDelayMilliseconds = TraceIntervalMs;
                exporter.BatchExportProcessorOptions.ExporterTimeoutMilliseconds = timeoutMs;
            })
            .Build();

        void Describe(ResourceBuilder resource) => resource.AddService(
            "aurigraph-node", serviceVersion: context.View.Identity.Version, serviceInstanceId: context.View.Id.ToString());
    }

    /// <summary>Sends what is left, and ends the export.</summary>
    public void Dispose()
    {
        _traces.Dispose();
        _metrics.Dispose();
        _instruments.Dispose();
    }

    private static void To(OtlpExporterOptions exporter, Uri collector, string path, int timeoutMs)
    {
        exporter.Protocol = OtlpExportProtocol.HttpProtobuf;
        exporter.Endpoint = new Uri(collector.AbsoluteUri.TrimEnd('/') + "/" + path);
        exporter.TimeoutMilliseconds = timeoutMs;
    }
}
