using Aurigraph.Experiment;
using Aurigraph.Live.Export;
using Aurigraph.Live.Logging;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Statuses;
using Aurigraph.Node.Calls;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Services;

/// <summary>What one node does with PostgreSQL and Redis. Nothing here mentions a type of their client libraries, so that a node which
/// uses neither does not load them.</summary>
internal sealed class NodeServices : IAsyncDisposable
{
    private readonly LedgerRules _rules;
    private readonly LedgerExport? _export;
    private readonly Duration? _retention;
    private readonly ILogger _log;
    private readonly OpenParts _running = new();

    /// <summary>Reads the passwords that this node needs, and connects to nothing yet.</summary>
    /// <exception cref="ServiceException">A password file cannot be used.</exception>
    public NodeServices(ExperimentDefinition experiment, NodeId node, ILogger log)
    {
        (_rules, _retention, _log) = (LedgerRules.Of(experiment), experiment.Storage.Retention, log);
        if (experiment.Live.Services.Postgres is { } postgres && postgres.ExporterIn(experiment.Deployment) == node)
            _export = new(postgres, log, experiment.Application) { Schedule = experiment.Schedule, Genesis = experiment.Genesis() };
        if (experiment.Live.Services.Redis is { } redis && node.Role == experiment.Workload.SubmitTo)
            Statuses = new SharedStatuses(redis, experiment.Live.Cluster, node, log);
    }

    /// <summary>The statuses in Redis; null if this node does not share any.</summary>
    public SharedStatuses? Statuses { get; }

    /// <summary>Begins the work in the background. A service that is down is tried until it answers.</summary>
    /// <param name="archive">The node's archive; null if it keeps none.</param>
    /// <param name="submissions">The transactions of its clients; null if it admits none.</param>
    /// <param name="ledger">Completes with the number of the node's ledger.</param>
    /// <param name="calls">Watches the calls that the export executes; null if nothing does.</param>
    public void Start(ArchiveFeed? archive, StatusTable? submissions, Task<long> ledger, CallWatch? calls)
    {
        _export?.Watch = calls;
        if (_export is { } export && archive is not null)
            _running.Add(new BackgroundWork(stop => export.RunAsync(archive, _rules, stop)));
        if (archive is not null)
            _running.Add(new BackgroundWork(stop => RetainAsync(archive, stop)));
        if (Statuses is { } statuses && submissions is not null)
            _running.Add(new BackgroundWork(stop => statuses.RunAsync(submissions.Remembered, ledger, stop)));
    }

    /// <summary>Returns the outcome of a submission once other nodes can answer for it, or Redis has had its time.</summary>
    public async Task<SubmissionOutcome> OnceSharedAsync(SubmissionOutcome outcome)
    {
        if (Statuses is not null && outcome.Id is { } id)
            await Statuses.UntilWrittenAsync(id).ConfigureAwait(false);
        return outcome;
    }

    /// <summary>The figures of each service that the node uses.</summary>
    public IReadOnlyList<ServiceReading> Read() => [.. new[] { _export?.Read(), Statuses?.Read() }.OfType<ServiceReading>()];

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _running.DisposeAsync();

    private long NeededByExport() => _export?.NeededFrom ?? long.MaxValue;

    private async Task RetainAsync(ArchiveFeed archive, CancellationToken stop)
    {
        var retention = new ArchiveRetention(archive, _retention, NeededByExport, TimeProvider.System)
        {
            Deleting = deletion => _log.Inform($"the retention deletes {deletion}"),
            Warn = _log.Warn,
        };
        using PeriodicTimer looks = new(retention.Interval);
        while (await looks.WaitForNextTickAsync(stop).ConfigureAwait(false))
            await retention.LookAsync().WaitAsync(stop).ConfigureAwait(false);
    }
}
