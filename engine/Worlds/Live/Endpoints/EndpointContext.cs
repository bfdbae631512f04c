using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Endpoints.Metrics;
using Aurigraph.Live.Endpoints.Network;
using Aurigraph.Live.Endpoints.Records;
using Aurigraph.Live.Endpoints.Serving;
using Aurigraph.Live.Endpoints.Telemetry;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;

namespace Aurigraph.Live.Endpoints;

/// <summary>State shared by the HTTP and gRPC endpoints of one node.</summary>
internal sealed class EndpointContext : IDisposable
{
    private readonly ITimer _sampling;
    private readonly CancellationTokenSource _closing = new();
    private readonly Lazy<RecordReader> _records;
    private long _failures;

    public EndpointContext(INodeView view, EndpointSettings settings)
    {
        View = view;
        Settings = settings;
        Rates = new RecentRates(settings.Clock, settings.SampleInterval);
        Peers = new PeerSurvey(this);
        Traces = new SubmissionTraces(view.Id);
        Gate = new ConnectionGate(settings, view.Connections, DescriptorReserve.OfProcess, Refusals);
        _records = new Lazy<RecordReader>(() => new RecordReader(this));
        Guard = new ClientGuard(settings);
        Intake = new TransactionIntake(this);
        Closing = _closing.Token;
        _sampling = settings.Clock.CreateTimer(_ => OnTick(), null, TimeSpan.Zero, settings.SampleInterval);
    }

    public INodeView View { get; }

    /// <summary>Address and limits.</summary>
    public EndpointSettings Settings { get; }

    /// <summary>Transaction rate and CPU use over the last seconds.</summary>
    public RecentRates Rates { get; }

    /// <summary>Asks the other nodes for their consensus status.</summary>
    public PeerSurvey Peers { get; }

    public SubmissionTraces Traces { get; }

    /// <summary>Limits the connections of all ports together.</summary>
    public ConnectionGate Gate { get; }

    /// <summary>Reads records for all ports.</summary>
    public RecordReader Records => _records.Value;

    /// <summary>Checks the token and the TLS of requests.</summary>
    public ClientGuard Guard { get; }

    /// <summary>Submits transactions and finds their status.</summary>
    public TransactionIntake Intake { get; }

    /// <summary>Cancelled when the endpoints begin to close.</summary>
    public CancellationToken Closing { get; }

    /// <summary>The port that gRPC listens on; null while it does not.</summary>
    public int? GrpcPort { get; set; }

    /// <summary>Counts connections and requests that were refused before a handler saw them.</summary>
    public EndpointRefusals Refusals { get; } = new();

    /// <summary>Address the endpoints listen on; null until they do.</summary>
    public Uri? Address { get; private set; }

    /// <summary>The current time for replies.</summary>
    public DateTimeOffset Now => Settings.Clock.GetUtcNow();

    /// <summary>Reads all measurements.</summary>
    public MetricSource Measure() =>
        new(View.Read(), ProcessReading.Now(), View.ReadResources(), View.Identity.Started, Interlocked.Read(ref _failures),
            Refusals.Counts);

    /// <summary>Rates over the last seconds, up to a reading; null in the first half second.</summary>
    public RecentRate? RateAt(NodeReading reading) => Rates.Until(reading.TransactionsApplied, ProcessReading.Now().CpuSeconds);

    /// <summary>Sets the address the endpoints listen on.</summary>
    public Uri ListeningAt(Uri address) => Address = address;

    /// <summary>Counts an internal failure and passes it to <see cref="EndpointSettings.Failed"/>.</summary>
    public void Report(Exception failure)
    {
        Interlocked.Increment(ref _failures);
        Settings.Failed?.Invoke(failure);
    }

    /// <summary>Ends the requests that would not end by themselves.</summary>
    public Task BeginClosingAsync() => _closing.CancelAsync();

    public void Dispose()
    {
        _closing.Dispose();
        _sampling.Dispose();
        Peers.Dispose();
        if (_records.IsValueCreated)
            Records.Dispose();
        Traces.Dispose();
    }

    private void OnTick()
    {
        try
        {
            Gate.OnSecond();
            Rates.Sample(View.Read().TransactionsApplied, ProcessReading.Now().CpuSeconds);
        }
        catch (Exception e)
        {
            Report(e); // An unhandled exception in a timer would end the process.
        }
    }
}
