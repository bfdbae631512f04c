using Aurigraph.Experiment;
using Aurigraph.Live.Load.Queries;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Node.Operations;
using Aurigraph.Units;
using Aurigraph.Worlds.Clients.Operations;

namespace Aurigraph.Live.Load.Clients;

/// <summary>The clients of a load driver that react to what nodes do: closed loops, retries, failover, resending, submissions to the
/// leader, operations and queries. They are the classes that a simulation runs, on a <see cref="ClientLoop"/>.</summary>
internal sealed class LiveClients : IAsyncDisposable
{
    /// <summary>How often other threads get to see what the clients wait for.</summary>
    private static readonly Duration CountInterval = Duration.FromMilliseconds(10);

    private readonly ExperimentDefinition _experiment;
    private readonly IReadOnlyDictionary<NodeId, ReadinessWatch> _watches;
    private readonly ValidatorLink[] _validators = [];
    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource _loadEnded = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Task _connections = Task.CompletedTask;
    private volatile ClientLoop? _loop;
    private DrivenOrigins? _origins;
    private long _waiting;

    /// <summary>Prepares the clients.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="options">How to connect to validators.</param>
    /// <param name="watches">The readiness of the admitting nodes; empty if the clients do not ask for it.</param>
    public LiveClients(ExperimentDefinition experiment, ClientOptions options, IReadOnlyDictionary<NodeId, ReadinessWatch> watches)
    {
        (_experiment, _watches) = (experiment, watches);
        if (experiment.Workload.Operations is not { Clients: var clients })
            return;
        var addresses = new AddressBook(experiment);
        _validators = [.. experiment.Deployment.Nodes(NodeRole.Validator)
            .Select(node => new ValidatorLink(node, LiveNode.EndPointOf(addresses.Peers(node)), options, clients, OnAnswer))];
    }

    /// <summary>The transactions that clients hold, and 1 more if an operation or a query is in progress.</summary>
    public long Waiting => Interlocked.Read(ref _waiting);

    /// <summary>The clients that query balances; null if there are none.</summary>
    public LiveQueries? Queries { get; init; }

    /// <summary>The clients of the key-value store; null if there are none. Read it after <see cref="Stop"/>.</summary>
    public OperationLoad? Operations { get; private set; }

    /// <inheritdoc cref="Worlds.Clients.TransactionLoad.GoodputTps"/>
    public double? GoodputTps => _origins?.Load?.GoodputTps;

    /// <summary>Begins to watch the admitting nodes and to connect to validators.</summary>
    public void Connect() => _connections = Task.WhenAll(
        _watches.Values.Select(watch => watch.RunAsync(_stop.Token)).Concat(_validators.Select(link => link.RunAsync(_stop.Token))));

    /// <summary>Starts the clients.</summary>
    /// <param name="start">Start of the load.</param>
    /// <param name="origins">All admitting nodes, in the order of their names.</param>
    /// <param name="drivers">The connections for transactions.</param>
    /// <param name="isPlain">Whether they submit a plain load by themselves.</param>
    /// <param name="latenessMax">How late an open load may be sent.</param>
    public void Start(
        VirtualTime start, IReadOnlyList<NodeId> origins, IReadOnlyDictionary<NodeId, OriginDriver> drivers, bool isPlain,
        Duration latenessMax)
    {
        var loop = new ClientLoop(start);
        VirtualTime end = VirtualTime.Zero + _experiment.LoadTime;
        Duration pause = Granularity.SubmissionPause * _experiment.Live.HardwareSlowdown;
        var network = new DrivenOrigins(loop, drivers, _watches, latenessMax) { Pause = pause };
        _origins = isPlain || drivers.Count == 0 ? null : network;
        _loop = loop;
        loop.At(VirtualTime.Zero, () =>
        {
            _origins?.Start(_experiment, origins);
            Queries?.Start(loop, network, origins);
            if (_experiment.Workload.Operations is { } operations)
            {
                SeededGenerator draws = new SeededGenerator(_experiment.Seed).Derive("operations");
                Operations = new OperationLoad(loop, operations, Duration.Zero, end, _validators, draws)
                {
                    Slowdown = _experiment.Live.Slowdown,
                };
            }
            KeepCounting(loop);
        });
        // The last group of an open load leaves up to one pause after the end.
        loop.At(end + (pause * 2L), () =>
        {
            Count();
            _loadEnded.SetResult();
        });
    }

    /// <summary>Returns when the clients have made their last transaction. They go on with those that lack an answer.</summary>
    public void Finish()
    {
        if (_loop is { } loop)
            Task.WaitAny(_loadEnded.Task, loop.Stopped);
    }

    /// <summary>Ends the clients, and returns when they have ended.</summary>
    public void Stop()
    {
        _loop?.Stop(() =>
        {
            _origins?.Load?.GiveUp();
            Interlocked.Exchange(ref _waiting, 0);
        });
        _loop?.Stopped.Wait();
        if (!_stop.IsCancellationRequested)
            _stop.Cancel();
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        Stop();
        await _connections.ConfigureAwait(false);
        if (Queries is not null)
            await Queries.DisposeAsync().ConfigureAwait(false);
        _stop.Dispose();
    }

    private void OnAnswer(OperationAnswer answer) => _loop?.Post(() => Operations?.Answer(answer));

    private void KeepCounting(ClientLoop loop)
    {
        Count();
        loop.At(loop.Now + CountInterval, () => KeepCounting(loop));
    }

    private void Count()
    {
        bool areQueriesLeft = Queries is { IsBusy: true } && _loop!.Now >= VirtualTime.Zero + _experiment.LoadTime;
        Interlocked.Exchange(ref _waiting, (_origins?.Load?.Held ?? 0) + (Operations is { IsQuiet: false } || areQueriesLeft ? 1 : 0));
    }
}
