using System.Diagnostics.CodeAnalysis;
using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Records;
using Aurigraph.Applications.Schedules;
using Aurigraph.Experiment;
using Aurigraph.Live.Logging;
using Aurigraph.Live.Services;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage;
using Aurigraph.Storage.Archives;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Export;

/// <summary>Copies the archive of a slim node to PostgreSQL, exactly once.
/// <para>The database alone says how far it has got: its cursor moves in the transaction that adds the rows, and only from where the
/// exporter saw it. After any failure or surprise the exporter forgets everything and starts from the cursor. That covers a crash of
/// either side, a second exporter and a restored backup alike. The node never waits for the export, and queues nothing for
/// it.</para></summary>
internal sealed class LedgerExport
{
    private static readonly TimeSpan IdlePause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(1);

    private readonly PostgresSettings _settings;
    private readonly Service _service;
    private readonly IApplication? _application;
    private readonly string? _password;
    private readonly ServiceHealth _health;
    private readonly ILogger _log;
    private volatile ArchiveFeed? _archive;
    private volatile ExportCursor? _cursor;
    private long _neededFrom;
    private bool _hasWarnedOfEncoding;

    /// <summary>Reads the password.</summary>
    /// <exception cref="ServiceException">Its file cannot be used.</exception>
    public LedgerExport(PostgresSettings settings, ILogger log, IApplication? application = null)
    {
        (_application, _log) = (application, log);
        (_settings, _service) = (settings, Service.Of(settings));
        _password = _service.ReadPassword(settings.PasswordFile);
        _health = new ServiceHealth(_service, log);
    }

    /// <summary>The earlier versions and the skipped calls of the application.</summary>
    public ExecutionSchedule Schedule { get; init; } = ExecutionSchedule.Empty;

    /// <summary>Writes the state that the ledger starts with; null if the application sets up nothing.</summary>
    public Genesis? Genesis { get; init; }

    /// <summary>Learns which call the export is executing; null if nothing watches. Set it before the export runs.</summary>
    public CallWatch? Watch { get; set; }

    /// <summary>The first index that the export may still read; 0 until the database is known to hold this ledger.
    /// Thread-safe.</summary>
    public long NeededFrom => Volatile.Read(ref _neededFrom);

    /// <summary>The current figures. Thread-safe.</summary>
    public ServiceReading Read()
    {
        if (_cursor is not { } cursor || _archive?.Head is not { } head)
            return _health.Read(null);
        // Entries without a batch keep the hash, and are not exported.
        return _health.Read(cursor.StateHash == head.Hash ? 0 : Math.Max(0, head.Index - cursor.Index));
    }

    /// <summary>Exports until it is stopped.</summary>
    [SuppressMessage("Design", "CA1031", Justification = "No failure of the export may stop the node. It is logged and counted.")]
    public async Task RunAsync(ArchiveFeed archive, LedgerRules rules, CancellationToken stop)
    {
        _archive = archive;
        while (true)
        {
            try
            {
                await using ExportDatabase database = await ExportDatabase.OpenAsync(_settings, _password, stop);
                await database.PrepareAsync(rules, _application, Genesis, stop);
                WarnOfEncoding(database);
                while (true)
                {
                    await FollowAsync(database, archive, rules, stop);
                    await Task.Delay(RetryPause, stop); // Two exporters would otherwise spend their time starting over.
                }
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                string? obstacle = failure is StorageException ? _service.Says($"gets no more rows: {failure.Message.TrimEnd('.')}")
                    : (failure as ServiceException ?? PostgresLogin.RefusalOf(failure, _settings))?.Message;
                _health.Fail(obstacle ?? _service.IsSilent(failure.GetBaseException().Message), obstacle is not null);
            }
            await Task.Delay(RetryPause, stop);
        }
    }

    /// <summary>Only calls have text that a client chooses.</summary>
    private void WarnOfEncoding(ExportDatabase database)
    {
        if (_application is null || _hasWarnedOfEncoding || DatabaseEncoding.RiskOf(database.Encoding, _settings) is not { } risk)
            return;
        _log.Warn(risk);
        _hasWarnedOfEncoding = true;
    }

    /// <summary>Exports from the database's cursor on, until someone else changes that, or entries come that may close a gap.</summary>
    private async Task FollowAsync(ExportDatabase database, ArchiveFeed archive, LedgerRules rules, CancellationToken stop)
    {
        Volatile.Write(ref _neededFrom, 0);
        (ExportCursor cursor, List<BatchId> lastBatches, List<Transfer> remembered) = await database.ReadStartAsync(stop);
        if (cursor.Rules != rules)
            throw new ServiceException(_service.Says($"holds another ledger ({cursor.Rules}) than this one ({rules}); "
                + "name an empty database"));
        _cursor = cursor;
        long filled = archive.FilledEntries;
        var walk = new ArchiveWalk(archive.ReadFrom(cursor.Index), lastBatches.ToDictionary(id => id.Origin))
        {
            Expired = archive.Expired,
            CallsMax = RecordLimits.OfAllVersions(_application).BatchCallsMax,
        };
        var records = new RoundRecords();
        IApplication code = _application ?? new Payments();
        var lane = new ExecutionLane(code, rules.Accounts) { Schedule = Schedule, Watch = Watch, Records = records };
        var replay = new TransferReplay(rules.Accounts, remembered, lane);
        do
        {
            if (walk.Take(cursor, stop) is { } round)
            {
                Dictionary<long, ExportedAccount> accounts = await database.ReadAccountsAsync(replay.AccountsOf(round), stop);
                if (database.Application is { } tables)
                {
                    // An application cannot await, so a late read blocks this task.
                    records.Begin(await tables.ReadRecordsAsync(replay.KeysOf(round), stop),
                        key => tables.ReadRecordsAsync([key], stop).GetAwaiter().GetResult().GetValueOrDefault(key));
                }
                round = replay.Apply(round, accounts, records);
                if (!await database.WriteAsync(round, accounts, stop))
                    return;
                _cursor = cursor = round.To;
            }
            Volatile.Write(ref _neededFrom, walk.HasMet ? cursor.Index : 0);
            string? obstacle = walk.Obstacle ?? (walk.HasMet ? null : "holds entries that this node's archive has not reached; the export "
                + "waits for them, and if they are of another ledger, it needs an empty database");
            if (obstacle is null)
                _health.Succeed();
            else
                _health.Fail(_service.Says(obstacle), isObstacle: true);
            // Rounds of one small batch each would cost the database a commit for every batch of the ledger.
            if (!walk.IsBehind)
                await Task.Delay(obstacle is null ? IdlePause : RetryPause, stop);
        }
        while (await database.ReadCursorAsync(stop) == cursor && (walk.Obstacle is null || archive.FilledEntries == filled));
    }
}
