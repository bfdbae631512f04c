using Aurigraph.Experiment;
using Aurigraph.Live.Load.Clients;
using Aurigraph.Live.Time;
using Aurigraph.Measurement;
using Aurigraph.Units;
using Aurigraph.Worlds.Clients;
using Aurigraph.Worlds.Clients.Queries;
using Aurigraph.Worlds.Journal;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Live.Load.Queries;

/// <summary>Carries out a <see cref="QueryLoad"/> on real nodes, and records it.</summary>
/// <param name="experiment">A scenario with queries.</param>
/// <param name="channels">The way to each node that this driver loads.</param>
/// <param name="journal">Gets each step of each query; null for none.</param>
internal sealed class LiveQueries(
    ExperimentDefinition experiment, IReadOnlyDictionary<NodeId, IQueryChannel> channels, JournalProbe? journal) : IAsyncDisposable
{
    private readonly Lock _gate = new();
    private readonly QueryRecorder _recorder =
        new(new RunWindow(VirtualTime.Zero + experiment.Warmup, VirtualTime.Zero + experiment.LoadTime), commits: null);

    private QueryLoad? _load;

    /// <summary>Whether queries are still to come or to end. Only for the thread of the loop.</summary>
    public bool IsBusy => _load is { IsOver: false };

    /// <inheritdoc cref="IQueryChannel.ConnectAsync"/>
    public Task ConnectAsync(CancellationToken cancellation) => Task.WhenAll(channels.Values.Select(c => c.ConnectAsync(cancellation)));

    /// <summary>Starts the load. Only for the thread of the loop.</summary>
    public void Start(ClientLoop loop, IClientNetwork network, IReadOnlyList<NodeId> origins) => _load = new QueryLoad(
        loop, network, experiment, origins, node => new Target(experiment, node, channels[node], loop), step => Record(step, loop.Start));

    /// <summary>The figures after some time since the start. They have no staleness, because a driver sees no commits.</summary>
    public QueryFigures Figures(Duration elapsed)
    {
        lock (_gate)
            return _recorder.Figures(VirtualTime.Zero + Duration.Max(Duration.Zero, elapsed));
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (IQueryChannel channel in channels.Values)
            await channel.DisposeAsync().ConfigureAwait(false);
    }

    private void Record(Queried queried, VirtualTime start)
    {
        journal?.On(queried with { Group = queried.Group.Later(start - VirtualTime.Zero) });
        lock (_gate)
            _recorder.On(queried, VirtualTime.Zero + (MonotonicClock.Instance.Now - start));
    }

    private sealed class Target(ExperimentDefinition experiment, NodeId node, IQueryChannel channel, ClientLoop loop) : IQueryTarget
    {
        private readonly AccountDraw _accounts =
            new(experiment.Workload.Accounts, new SeededGenerator(experiment.Seed).Derive("queried accounts", node.Key));

        // It includes requests that their clients have given up, which would otherwise pile up at a node that hangs.
        private int _open;

        public int QueriesMax => experiment.Workload.Protocol.Polls() ? 1 : QueryTraffic.AccountsMax;

        public void Ask(int queries, Action<LogIndex?> answered)
        {
            Task<LogIndex?> asking = ++_open > QueryTraffic.WaitingMax
                ? Task.FromResult<LogIndex?>(null) : channel.AskAsync(_accounts.Next(queries));
            asking.ConfigureAwait(false).GetAwaiter().OnCompleted(() => loop.Post(() =>
            {
                _open--;
                answered(asking.IsCompletedSuccessfully ? asking.Result : null);
            }));
        }
    }
}
