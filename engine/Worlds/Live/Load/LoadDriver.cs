using Aurigraph.Experiment;
using Aurigraph.Live.Load.Channels;
using Aurigraph.Live.Load.Clients;
using Aurigraph.Live.Load.Queries;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Live.Transactions;
using Aurigraph.Live.Warming;
using Aurigraph.Measurement;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Clients;
using Aurigraph.Worlds.Clients.Operations;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Live.Load;

/// <summary>Submits the load of a scenario to running nodes. Each transaction is submitted when it is due and measured from then, even if
/// the driver or a node falls behind. Only what the driver would submit more than <see cref="LatenessMax"/> late is left out. Arrivals are
/// the same as in a simulation with the same seed.
/// <para>A plain open load has a thread for each node. Any other is decided by <see cref="LiveClients"/>.</para></summary>
public sealed class LoadDriver : IAsyncDisposable
{
    private readonly SortedDictionary<NodeId, OriginDriver> _drivers = [];
    private readonly ExperimentDefinition _experiment;
    private readonly NodeId[] _admitting;
    private readonly LiveClients? _clients;
    private readonly bool _isPlain;
    private readonly Duration _warmup;
    private readonly Duration _loadTime;
    private VirtualTime _start;
    private VirtualTime _stopped = VirtualTime.Never;

    /// <summary>Prepares the load of a scenario.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="digest">SHA-256 of the resolved scenario.</param>
    /// <param name="targets">For each node that admits transactions, the address where it listens for load drivers.</param>
    /// <param name="journal">Records submissions; null for none.</param>
    /// <param name="driver">Number of this driver: 0 unless several run at the same time.</param>
    /// <param name="log">Receives log lines.</param>
    /// <param name="own">The targets whose share of the load this driver submits; null for all.</param>
    /// <exception cref="CertificateException">The certificates cannot be used.</exception>
    /// <exception cref="ClusterSecretException">The secret of the cluster cannot be used.</exception>
    public LoadDriver(
        ExperimentDefinition experiment, ReadOnlyMemory<byte> digest, IReadOnlyDictionary<NodeId, NodeAddress> targets,
        JournalProbe? journal, uint driver, Action<string> log, IReadOnlyCollection<NodeId>? own = null)
    {
        (_warmup, _loadTime) = (experiment.Warmup, experiment.LoadTime);
        NodeId[] origins = [.. targets.Keys.Order()];
        (_experiment, _admitting) = (experiment, origins);
        Security = NetworkSecurity.Of(experiment.Live);
        Keys = AccountKeys.Of(experiment);
        var options = new ClientOptions
        {
            Cluster = experiment.Live.Cluster,
            ScenarioDigest = digest,
            Application = LedgerSetup.ApplicationOf(experiment),
            Chunk = experiment.Network.Chunk,
            Window = experiment.Network.Window, // Must be the same as on the node, which credits an eighth of its window at a time.
            Buffer = experiment.Network.PeerBuffer,
            MaxFrame = NodeSettingsBuilder.FramesOf(experiment).Client,
            ElectionTimeout = TimeSpan.FromSeconds(experiment.Consensus.ElectionTimeoutMin.Seconds),
            Latency = experiment.Live.EmulateNetwork ? experiment.Workload.ClientLatency : Duration.Zero,
            Secret = ClusterSecret.Load(experiment.Live.Secret),
            Security = Security,
        };
        bool isOrdered = experiment.Storage.Nonces == NonceRule.Ordered;
        if (isOrdered && driver != 0)
            log("nonces are ordered: if another driver sends to the same node at the same time, the ledger skips transfers as too old");
        List<NodeId> lanes = [.. experiment.Deployment.Nodes(experiment.Workload.SubmitTo)];
        for (int i = 0; i < origins.Length; i++)
        {
            if (own?.Contains(origins[i]) == false)
                continue;
            PayerLane? lane = isOrdered ? new PayerLane(lanes.IndexOf(origins[i]), lanes.Count, TimeProvider.System.GetUtcNow()) : null;
            var source = new TransferSource(experiment, Keys, (driver * 1024) + (uint)i + 1, lane);
            Sources.Add(source);
            _drivers.Add(origins[i], new OriginDriver(
                origins[i], ChannelTo(origins[i], targets[origins[i]], options), source, options.MaxFrame, journal,
                Acknowledged, LatenessMax * experiment.Live.Slowdown, log)
            {
                Pause = Granularity.SubmissionPause * experiment.Live.HardwareSlowdown,
            });
        }
        Workload workload = experiment.Workload;
        bool watches = workload.ToLeader || GatewayChecks.AreRun(experiment);
        _isPlain = !watches && workload is { Closed: null, Retry: null, Resends: false };
        if (!_isPlain || workload.Operations is not null || workload.QueriesPerTransaction > 0)
        {
            NodeId[] watched = watches ? [.. _drivers.Keys] : [];
            _clients = new LiveClients(
                experiment, options, watched.ToDictionary(n => n, n => new ReadinessWatch(n, HttpOf(n, targets[n]))))
            {
                Queries = QueriesTo(targets, options, journal),
            };
        }
    }

    /// <summary>What makes the transactions, for each node.</summary>
    internal List<TransferSource> Sources { get; } = [];

    /// <summary>How late a transaction may be submitted at full speed. A scale model stretches it.</summary>
    public static Duration LatenessMax { get; } = Duration.FromSeconds(2);

    /// <summary>The acknowledged transactions.</summary>
    public Acknowledgements Acknowledged { get; } = new();

    /// <summary>Transactions submitted so far.</summary>
    public long Submitted => _drivers.Values.Sum(o => o.Submitted);

    /// <summary>Transactions rejected so far, by nodes or because a node could not be reached.</summary>
    public long Refused => _drivers.Values.Sum(o => o.Refused);

    /// <summary>Transactions that are neither final nor rejected, on nodes that the driver is connected to or held to be sent
    /// again. It is also above 0 while an operation is in progress.</summary>
    public long Open => _drivers.Values.Sum(o => o.Open) + (_clients?.Waiting ?? 0);

    /// <summary>Longest delay between a due time and its submission since the start.</summary>
    public Duration Lateness => _drivers.Values.Select(o => o.Lateness).DefaultIfEmpty(Duration.Zero).Max();

    /// <summary>Transactions that were due so far, and were left out because the driver was too late. They are not submitted.</summary>
    public long Unsent => _drivers.Values.Sum(o => o.Unsent);

    /// <inheritdoc cref="TransactionLoad.GoodputTps"/>
    public double? GoodputTps => _clients?.GoodputTps;

    /// <summary>The clients of the key-value store, once the driver has stopped; null if there are none.</summary>
    internal OperationLoad? Operations => _clients?.Operations;

    /// <summary>Whether clients send transactions again, and had an answer for each when the driver disconnected.</summary>
    internal bool KnowsAllResults { get; private set; }

    private AccountKeys? Keys { get; }

    private NetworkSecurity? Security { get; }

    /// <summary>Connects to all nodes.</summary>
    /// <exception cref="ConnectionException">A node cannot be reached, or refuses the connection.</exception>
    public Task ConnectAsync(CancellationToken cancellation) => ConnectAsync(attempts: 1, cancellation);

    /// <summary>The same, with up to so many attempts for each node that does not answer in time.</summary>
    public async Task ConnectAsync(int attempts, CancellationToken cancellation)
    {
        await ConnectOriginsAsync(attempts, cancellation).ConfigureAwait(false);
        if (_clients?.Queries is { } queries)
            await queries.ConnectAsync(cancellation).ConfigureAwait(false);
        _clients?.Connect();
    }

    private Task ConnectOriginsAsync(int attempts, CancellationToken cancellation) => Task.WhenAll(_drivers.Values.Select(async origin =>
    {
        for (int attempt = 1; ; attempt++)
        {
            try
            {
                await origin.ConnectAsync(cancellation).ConfigureAwait(false);
                return;
            }
            catch (ConnectionException failure) when (failure.Kind == RefusalKind.Silence && attempt < attempts)
            {
                // The last attempt reports it.
            }
        }
    }));

    /// <summary>Has the runtime compile the driver's code for HTTP or gRPC, so that its slow first seconds do not count as the finality of
    /// the nodes. It takes up to 3 s, and sends nothing to the nodes.</summary>
    /// <param name="warn">Gets the cause if that fails.</param>
    /// <param name="cancellation">Ends it early, without an exception.</param>
    public async Task WarmUpAsync(Action<string> warn, CancellationToken cancellation)
    {
        if (_experiment.Workload.Protocol == ClientProtocol.Driver)
            return;
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(WarmUp.Limit);
        await new PracticeLoad(_experiment, Keys, warn).RunAsync(PracticeLoad.TransfersOfDriver, limit.Token).ConfigureAwait(false);
        await WarmUp.WaitAsync(Task.CompletedTask, limit.Token).ConfigureAwait(false);
    }

    /// <summary>Creates and signs the first transactions in advance, so that signing does not compete with the load for CPU time. Does
    /// nothing if transactions are not signed.</summary>
    /// <param name="transactions">Total number of transactions.</param>
    /// <param name="patience">The longest time to spend on it. The others are signed when they are due.</param>
    /// <returns>Sentences for the user if the driver cannot sign the rest of the load in time; otherwise null.</returns>
    public string? Prepare(long transactions, Duration patience)
    {
        if (Keys is null)
            return null;
        TimeSpan cpuBefore = Environment.CpuUsage.TotalTime;
        VirtualTime until = MonotonicClock.Instance.Now + patience;
        long prepared = 0;
        Parallel.ForEach(_drivers.Values, o => Interlocked.Add(ref prepared, o.Prepare((int)(transactions / _drivers.Count) + 1, until)));
        var pace = new SigningPace(prepared, (Environment.CpuUsage.TotalTime - cpuBefore).TotalSeconds, Environment.ProcessorCount);
        return pace.Shortage(_experiment.Workload.Stages, (double)_drivers.Count / _admitting.Length);
    }

    /// <summary>Submits the load from an instant on, until it ends or <see cref="Stop"/> is called.</summary>
    public void Start(VirtualTime start)
    {
        _start = start;
        foreach (OriginDriver origin in _drivers.Values)
            origin.Measure(start + _warmup, start + _loadTime);
        ClientShare[] plain = _isPlain ? ClientShare.Of(_experiment.Workload, _admitting, new SeededGenerator(_experiment.Seed)) : [];
        foreach (ClientShare share in plain)
            _drivers.GetValueOrDefault(share.Node)?.Start(share.Arrivals, start, start + _loadTime);
        _clients?.Start(start, _admitting, _drivers, _isPlain, LatenessMax * _experiment.Live.Slowdown);
    }

    /// <summary>Returns the measurements so far.</summary>
    public DriverFigures Figures()
    {
        var finality = new LatencyHistogram();
        var refused = new SortedDictionary<string, long>(StringComparer.Ordinal);
        long offered = 0, acknowledged = 0;
        foreach (OriginDriver origin in _drivers.Values)
        {
            origin.Read(figures =>
            {
                finality.Add(figures.Finality);
                offered += figures.OfferedInWindow;
                acknowledged += figures.AcknowledgedInWindow;
                foreach ((RejectionReason reason, long count) in figures.Refused.Where(r => r.Count > 0))
                    refused[reason.ToString().ToLowerInvariant()] = refused.GetValueOrDefault(reason.ToString().ToLowerInvariant()) + count;
            });
        }
        double seconds = Math.Max(0, (VirtualTime.Min(_stopped, _start + _loadTime) - (_start + _warmup)).Seconds);
        return new DriverFigures
        {
            Submitted = Submitted,
            Unsent = Unsent,
            Acknowledged = Acknowledged.Count,
            Refused = refused,
            WindowSeconds = seconds,
            OfferedTps = seconds > 0 ? offered / seconds : 0,
            AcknowledgedTps = seconds > 0 ? acknowledged / seconds : 0,
            Finality = finality.ToDistribution(),
            LatenessMs = Lateness.Milliseconds,
            Queries = _clients?.Queries?.Figures(VirtualTime.Min(_stopped, MonotonicClock.Instance.Now) - _start),
        };
    }

    /// <summary>Returns the finality of the transactions that were acknowledged since the last call.</summary>
    public LatencyHistogram TakeRecentFinality()
    {
        var recent = new LatencyHistogram();
        foreach (OriginDriver origin in _drivers.Values)
        {
            origin.Read(figures =>
            {
                recent.Add(figures.Recent);
                figures.Recent.Reset();
            });
        }
        return recent;
    }

    /// <summary>Submits the rest of the load. Call this at its end: transactions that a busy machine made late are part of the load
    /// too. It returns at most <see cref="LatenessMax"/> after that end.</summary>
    public void Finish()
    {
        foreach (OriginDriver origin in _drivers.Values)
            origin.Finish();
        _clients?.Finish();
        // Clients go on while the run drains, and need new connections for that.
        if (_clients is null)
            Stop();
    }

    /// <summary>Stops submitting.</summary>
    public void Stop()
    {
        if (_stopped == VirtualTime.Never)
            _stopped = MonotonicClock.Instance.Now;
        _clients?.Stop();
        foreach (OriginDriver origin in _drivers.Values)
            origin.Stop();
    }

    /// <summary>Stops submitting and disconnects. No acknowledgement is counted after that.</summary>
    public Task DisconnectAsync()
    {
        KnowsAllResults = _experiment.Workload.Resends && _stopped == VirtualTime.Never && Open == 0;
        Stop();
        return Task.WhenAll(_drivers.Values.Select(o => o.DisconnectAsync()));
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        Stop();
        foreach (OriginDriver origin in _drivers.Values)
            await origin.DisposeAsync().ConfigureAwait(false);
        if (_clients is not null)
            await _clients.DisposeAsync().ConfigureAwait(false);
        Keys?.Dispose();
        Security?.Dispose();
    }

    private OpenChannel ChannelTo(NodeId node, NodeAddress target, ClientOptions options) =>
        _experiment.Workload.Protocol == ClientProtocol.Driver
            ? DriverChannel.To(node, LiveNode.EndPointOf(target), options)
            : HttpOf(node, target).OpenAsync;

    private LiveQueries? QueriesTo(IReadOnlyDictionary<NodeId, NodeAddress> targets, ClientOptions options, JournalProbe? journal)
    {
        return _experiment.Workload.QueriesPerTransaction > 0
            ? new LiveQueries(_experiment, _drivers.Keys.ToDictionary(node => node, ChannelOf), journal) : null;

        IQueryChannel ChannelOf(NodeId node) => _experiment.Workload.Protocol switch
        {
            ClientProtocol.Driver => new DriverQueries(node, LiveNode.EndPointOf(targets[node]), options),
            ClientProtocol.Http => new HttpQueries(HttpOf(node, targets[node]).NewHttpClient()),
            _ => new GrpcQueries(node, HttpOf(node, targets[node])),
        };
    }

    /// <summary>A node's HTTP port follows its port for drivers.</summary>
    private PublicEndpoint HttpOf(NodeId node, NodeAddress target)
    {
        string? token = _experiment.Live.Token is { } file ? NodeCredentials.TokenOf(file) : null;
        NodeAddress http = target with { Port = Math.Min(target.Port + 1, ushort.MaxValue) };
        Workload workload = _experiment.Workload;
        double peakTps = ClientStreams.HighestRate(workload) * ClientStreams.BusiestShare(workload, _admitting.Length);
        return new PublicEndpoint(_experiment, node, http, token, ClientTls.IsUsed(_experiment) ? Security : null, peakTps);
    }
}
