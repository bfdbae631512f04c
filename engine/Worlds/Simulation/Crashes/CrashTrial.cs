using Aurigraph.Experiment.Faults;
using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Ledgers;
using Aurigraph.Simulation.Recording;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.World;
using Aurigraph.Storage;
using Aurigraph.Storage.Folders;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Crashes;

/// <summary>Copies a node's disk as it is in this instant, lets something happen to the copy, and starts from it. Each start must find
/// what was acknowledged, and what the start before it has found. It may lack or report only what the damage explains.</summary>
/// <param name="stores">The stores of the node.</param>
/// <param name="world">Has the plain model.</param>
/// <param name="draws">Chooses what happens.</param>
internal sealed class CrashTrial(StoresOnFiles stores, FullDetail world, SeededGenerator draws)
{
    private const string DamageIsDetected = "damage is detected";
    private const double PowerCutChance = 0.6;
    private const double InterruptionChance = 0.4;
    private const double RowDamageChance = 0.15;

    private readonly MemoryDisk _disk = stores.ForkDisk();
    private readonly List<string> _steps = [];
    private Acknowledged _owed = stores.Owed;
    private ArchiveAudit.Holdings _archived = stores.ArchiveAudit.Owed(stores.OpenArchive, stores.Owed.ArchiveEnd);
    private CopyProcess? _process;
    private StartedCopy? _started;

    /// <summary>What has happened to the copy so far, in words.</summary>
    public string Steps => string.Join(", ", _steps);

    /// <inheritdoc cref="MemoryDisk.Work"/>
    public long Work => _disk.Work;

    /// <summary>How often the copy was started.</summary>
    public int Starts { get; private set; }

    private NodeId Node => stores.Settings.Node;

    /// <summary>The process is killed, and the power fails sooner or later. Returns the violation, if any.</summary>
    public string? Crash()
    {
        try
        {
            bool isCut = MayCutPower();
            while (draws.NextDouble() < InterruptionChance)
            {
                if (InterruptStart() is { } wrongCause)
                    return wrongCause;
                isCut = MayCutPower();
            }
            string? violation = Start(Excuses.OfCrash);
            // What a start finds after a power cut is durable already, so a further cut shows less.
            if (violation is not null || (isCut && draws.NextInt64(4) > 0))
                return violation;
            _owed = draws.NextInt64(2) == 0 ? _started!.RaiseIncarnation() : _owed;
            CutPower();
            return Start(Excuses.None);
        }
        catch (Exception refusal) when (refusal is StorageException or IOException)
        {
            return $"{RecoveryJudge.Survival}: {Node} does not start, although its disk was not damaged: {refusal.Message}";
        }
    }

    /// <summary>The node stops, and one thing in its folder is damaged. Its stores must be open. Returns the violation, if any.</summary>
    public string? Damage()
    {
        try
        {
            _disk.Root.SyncAll();
            bool stopsCleanly = draws.NextInt64(3) == 0;
            if (stopsCleanly && (Start(Excuses.OfCrash) ?? StopCleanly()) is { } violation)
                return violation;
            Damage damage = (draws.NextDouble() < RowDamageChance ? DamageRow() : null)
                ?? new DrawnDamage(stores.DataIn(_disk.Root)!, stopsCleanly ? Everything() : Recorded(), draws).Inflict();
            _steps.Add(damage.Words);
            return StartAfter(damage);
        }
        catch (Exception refusal) when (refusal is StorageException or IOException)
        {
            return $"{RecoveryJudge.Survival}: {Node} does not start, for a reason that no damage explains: {refusal.Message}";
        }
    }

    private static FolderParts Everything() => new((long.MaxValue, 0), HasState: true, HasProtocol: true, 0, HasSettings: true);

    /// <summary>A running node records the parts of its folder only from time to time.</summary>
    private FolderParts Recorded()
    {
        CopyProcess process = stores.NewProcessOn(_disk, draws);
        using var folder = DataFolder.OpenStopped(process.At(stores.Folder.Text), process.Time);
        return folder.Identity.Parts with { HasProtocol = folder.Identity.Parts.HasProtocol || stores.HasFoundProtocol };
    }

    /// <summary>A slim node has no accounts, and so no rows that it would have to read.</summary>
    private Damage? DamageRow() =>
        Node.Role == NodeRole.Slim ? null : RowDamage.Inflict(stores.NewProcessOn(_disk, draws).At(stores.Folder.Text), draws);

    private string? StartAfter(Damage damage)
    {
        long generation = _owed.Logs[0].Generation.Number;
        _owed = damage.Spare(_owed);
        try
        {
            if (Start(damage.Excuses) is { } violation)
                return violation;
            if (damage.MustBeRefused)
                return $"{DamageIsDetected}: {Node} starts, although it cannot read a part of its folder";
            return damage.CostsGeneration && _owed.Logs[0].Generation.Number == generation
                ? $"{DamageIsDetected}: {Node} starts without its log, but keeps its disk generation" : null;
        }
        catch (Exception failure) when (RefusalIn(failure) is { } refusal && damage.Explains(refusal, stores.Folder.Text))
        {
            if (damage.Remedy is null)
                return null;
            _steps.Add("a refusal and its remedy");
            damage.Remedy(refusal);
            return StartAfter(damage);
        }
    }

    /// <summary>Damage that an archive finds only when a peer asks for its entries comes as the cause of a failed read.</summary>
    private static StorageException? RefusalIn(Exception failure) =>
        failure as StorageException ?? (failure as IOException)?.InnerException as StorageException;

    private bool MayCutPower()
    {
        bool isCut = draws.NextDouble() < PowerCutChance;
        if (isCut)
            CutPower();
        else
            _steps.Add("a kill");
        return isCut;
    }

    private void CutPower()
    {
        _steps.Add("a power cut");
        _disk.CutPower(draws);
    }

    /// <summary>Returns the violation if a failing disk ends the start, and the operator is told of another cause.</summary>
    private string? InterruptStart()
    {
        DiskRequests[] all = Enum.GetValues<DiskRequests>();
        if (draws.NextInt64(2) == 0)
            _disk.Errors.Add(all[draws.NextInt64(all.Length)]);
        _steps.Add(_disk.Errors.Count == 0 ? "the beginning of a start" : "the beginning of a start on a failing disk");
        CopyProcess process = NewProcess();
        try
        {
            process.Faults.Interrupt(() => _ = new StartedCopy(stores, process));
        }
        catch (Exception failure) when (_disk.Errors.Count > 0 && failure.GetBaseException() is IOException)
        {
            // A simulated write fails because the disk is full. The node itself words an exception that is not one of the stores.
            bool isRight = failure is IOException
                || (failure is StoreFailedException stated && stated.IsDiskFull == _disk.Errors.Contains(DiskRequests.Writes));
            if (!isRight)
                return $"{RecoveryJudge.Survival}: {Node} names the wrong cause when its disk fails: {failure.Message}";
        }
        _disk.Errors.Clear();
        return null;
    }

    private string? Start(Excuses excuses)
    {
        _steps.Add("a start");
        StartedCopy copy = _started = new StartedCopy(stores, NewProcess());
        if (excuses.MayLackOldBodies)
            SpareBodiesUpTo(copy.Found.Checkpoint);
        if (_owed.LackOf(copy.Found) is { } lack)
            return $"{DurabilityAudit.Property}: {Node} starts, and {lack}";
        if ((excuses.FaultOf(copy.Storage.RecoveryNotes, stores.HasWrongDates) ?? LostAges(copy, excuses)) is { } fault)
            return $"{DamageIsDetected}: {Node} starts, and {fault}";
        if ((copy.WrongContent(world.Ledger, draws) ?? WrongArchive(copy, excuses)) is { } violation)
            return violation;
        _owed = copy.Found;
        _archived = stores.ArchiveAudit.Owed(copy.Archive, copy.Found.ArchiveEnd);
        return null;
    }

    private void SpareBodiesUpTo(LogIndex applied)
    {
        IEnumerable<EntryFacts> entries = world.Ledger.Entries.Take((int)applied.Value + 1);
        BatchId[] executed = [.. entries.Where(entry => entry.Batch is not null).Select(entry => entry.Batch!.Id)];
        _owed = _owed with { Logs = [.. _owed.Logs.Select(log => log.WithNamedBodiesExcept(executed))] };
    }

    private string? LostAges(StartedCopy copy, Excuses excuses) =>
        copy.Archive is { HasUnknownAges: true } && !excuses.MayLackAges && stores.OpenArchive is { HasUnknownAges: false }
            ? "does not know the ages of its archive" : null;

    private string? WrongArchive(StartedCopy copy, Excuses excuses)
    {
        if (copy.Archive is not { } archive)
            return null;
        return stores.ArchiveAudit.Compare(archive, copy.Found, _archived, excuses)
            ?? (new ExcerptAudit(archive, draws).Run() is { } wrong ? $"{ArchiveAudit.Property}: {Node} starts, and {wrong}" : null);
    }

    private string? StopCleanly()
    {
        _steps.Add("a clean stop");
        _owed = _started!.RaiseIncarnation();
        bool isClosed = _started.Storage.DisposeAsync().AsTask().IsCompletedSuccessfully && !_process!.IsInUse;
        _disk.Root.SyncAll();
        return isClosed ? null : $"{LimitAudit.Property}: {Node} stops, and does not end all its threads and close all its files";
    }

    private CopyProcess NewProcess()
    {
        Starts++;
        return _process = stores.NewProcessOn(_disk, draws);
    }
}
