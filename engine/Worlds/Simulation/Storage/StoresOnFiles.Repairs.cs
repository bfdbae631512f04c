using Aurigraph.Experiment.Faults;
using Aurigraph.Simulation.Crashes;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Recording;
using Aurigraph.Storage;
using Aurigraph.Storage.Faults;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Simulation.Storage;

/// <content>Damages the data folder while the node is down, and repairs it as the manual tells an operator to. Both take long enough for
/// the disk to catch up, so a power cut undoes neither.</content>
internal sealed partial class StoresOnFiles
{
    private const double MissingChance = 0.5;
    private const double UntriedChance = 0.3;
    private const double TrustChance = 0.5;

    // The damage that no start has met yet, and whether an operator will repair it when the node refuses its folder.
    private FolderDamage? _damage;
    private bool _isAttended;

    // The damaged file `protocol` as it was, for a network in which no other node has one.
    private MemoryFile? _protocol;

    // Without syncs, a power cut may damage anything.
    private bool _hasLostAnything;

    // Whether somebody has changed the folder since the last start, so that only the next one shows what it holds.
    private bool _isHandled;

    // Copies of the disk from the last two crashes; only in a scenario that needs an outdated one.
    private (MemoryFolder? Older, MemoryFolder? Last) _copies;

    /// <inheritdoc/>
    public bool IsDamaged => _damage is not null || _hasLostAnything;

    /// <inheritdoc/>
    public bool IsForeign { get; private set; }

    /// <summary>Whether the node is <see cref="IsForeign"/> because its application gives other results.</summary>
    public bool HasChangedRules { get; private set; }

    /// <summary>The data folder, as the disk has it; null if there is none.</summary>
    public MemoryFolder? Data => DataIn(_disk.Root);

    /// <summary>Whether the disk holds what the node has written to it, and nothing else.</summary>
    public bool IsIntact => !IsDamaged && !IsForeign && !_isHandled && _backup is null;

    /// <summary>Whether the time of day is wrong at some time of the run.</summary>
    public bool HasWrongDates => Experiment.Faults.Any(fault => fault is ClockFault { DateError.Nanoseconds: not 0 });

    private MemoryFolder ArchiveFolder => (MemoryFolder)Data!.Entries[FolderDamage.Archive];

    /// <summary>Finds the data folder on the disk, or on a copy of it; null if there is none.</summary>
    public MemoryFolder? DataIn(MemoryFolder root) =>
        (root.Entries.GetValueOrDefault("data") as MemoryFolder)?.Entries.GetValueOrDefault(_node.Id.ToString()) as MemoryFolder;

    /// <summary>Returns a copy of the whole disk.</summary>
    public MemoryFolder CopyDisk() => _disk.Root.Copy();

    /// <inheritdoc/>
    public void DamageLog()
    {
        if (_damage is null && !IsForeign && LogDamage.FlipBit(Folder))
            Await(new FolderDamage(FolderPart.Log, Data!, "log") { MustBeRefused = true }, isAttended: false);
    }

    /// <inheritdoc/>
    public void Damage(FolderPart part)
    {
        if (IsDamaged || IsForeign || Data is not { } data)
            return;
        SeededGenerator draws = _generator.Derive("damage", _processes);
        if (part == FolderPart.Results)
            ChangeRules();
        else if (part is FolderPart.Outdated or FolderPart.Foreign)
            Exchange(part);
        else if (FolderDamage.Of(part, data, Settings.Engine, draws) is { } damage)
            Inflict(damage, draws);
    }

    private void Inflict(FolderDamage damage, SeededGenerator draws)
    {
        _process.Reached(SimulatedRarePaths.Repair(damage.Part));
        Forget(damage.Part);
        if (damage.Part == FolderPart.Segment)
            ArchiveAudit.OnSegmentLost(((MemoryFile)damage.Holder.Entries[damage.Name]).Length);
        _protocol = damage.Part == FolderPart.Protocol ? ((MemoryFile)damage.Holder.Entries[damage.Name]).Copy() : null;
        FolderDamage? garbled = draws.NextDouble() < MissingChance ? null
            : damage.Part != FolderPart.Log ? damage.Garble(draws)
            : LogDamage.FlipBit(Folder) ? damage with { MustBeRefused = true } : null;
        if (garbled is null)
            damage.Remove();
        // The manual lets an operator confirm the times of the files only if they are right.
        if (damage.Part == FolderPart.Catalog && !HasWrongDates && draws.NextDouble() < TrustChance)
            damage.Holder.Add("trust-file-times", new MemoryFile());
        Await(garbled ?? damage, isAttended: true);
        // An operator who has found the damage with --verify does not start the node first.
        if (damage.CostsFolder && draws.NextDouble() < UntriedChance)
            Repair();
    }

    /// <summary>A validator must never get a copy: it would forget its votes.</summary>
    private void Exchange(FolderPart part)
    {
        MemoryFolder? other = part == FolderPart.Outdated ? _copies.Older : _world.ForeignDisks.GetValueOrDefault(_node.Id);
        if (other is null || _settings.IsValidator)
            return;
        _process.Reached(SimulatedRarePaths.Repair(part));
        _disk.Restore(other);
        ForgetAll();
        Await(null, isAttended: false);
        IsForeign = part == FolderPart.Foreign;
    }

    /// <summary>The checkers of consensus need the events of every validator, so only a business node can be set apart.</summary>
    private void ChangeRules()
    {
        if (Experiment.Application is null || _node.Id.Role != NodeRole.Business)
            return;
        _process.Reached(SimulatedRarePaths.Repair(FolderPart.Results));
        (IsForeign, HasChangedRules) = (true, true);
    }

    private void KeepCopy()
    {
        if (!IsForeign && Experiment.Faults.Any(fault => fault is CrashFault { Repair: FolderPart.Outdated }) && !_settings.IsValidator)
            _copies = (_copies.Last, CopyDisk());
    }

    private void Await(FolderDamage? damage, bool isAttended)
    {
        _disk.Root.SyncAll();
        (_damage, _isAttended, _backup, _isHandled) = (damage, isAttended, null, true);
    }

    private void OnStarted()
    {
        if (_damage is { MustBeRefused: true } unnoticed)
            _world.Note($"damage is detected: {_node.Id} starts, although a bit of its `{unnoticed.Name}` has flipped");
        Excuses excuses = Excuses.OfCrash with { Damaged = _damage?.Name };
        if (!_hasLostAnything && !IsForeign && excuses.FaultOf(_storage!.RecoveryNotes, HasWrongDates) is { } fault)
            _world.Note($"damage is detected: {_node.Id} starts, and {fault}");
        (_damage, _backup, _isHandled) = (null, null, false);
    }

    /// <summary>Judges a refusal that no failing disk has caused. Returns whether an operator has repaired the folder.</summary>
    private bool OnFolderRefused(Exception refusal)
    {
        if (_damage?.Explains(refusal) != true && !(_hasLostAnything && refusal is StorageException))
        {
            string cause = _damage is null ? "its disk was not damaged" : $"only its `{_damage.Name}` was damaged";
            _world.Note($"{RecoveryJudge.Survival}: {_node.Id} does not start, although {cause}: {refusal.Message}");
            return false;
        }
        if (_damage is null || !_isAttended)
            return false;
        Repair();
        return true;
    }

    private void Repair()
    {
        // A restore may have replaced the folder by a copy since.
        FolderDamage damage = _damage! with { Holder = _damage!.Part == FolderPart.Start ? ArchiveFolder : Data! };
        if (damage.CostsFolder && !LedgerSetup.KeepsArchive(_settings))
        {
            _node.Wipe();
            return;
        }
        damage.Remove();
        if (damage.Part == FolderPart.Protocol)
            Data!.Add(damage.Name, ProtocolOfPeer() ?? _protocol!);
        foreach (string name in Data!.Entries.Keys.Where(name => damage.CostsFolder && name != FolderDamage.Archive).ToArray())
            Data.Remove(name);
        FolderPart[] lost = damage.CostsFolder ? [FolderPart.Log, FolderPart.State, FolderPart.Protocol, FolderPart.Settings] : [];
        foreach (FolderPart part in lost)
            Forget(part);
        Await(null, isAttended: false);
    }

    private MemoryFile? ProtocolOfPeer() => _world.Stores.Where(other => other != this && other._node.IsUp && !other.IsForeign)
        .Select(other => other.Data?.Entries.GetValueOrDefault("protocol")).OfType<MemoryFile>().FirstOrDefault()?.Copy();

    private void Forget(FolderPart part)
    {
        _audit.Forget(part);
        if (part == FolderPart.Start)
            ArchiveAudit.OnStartLost();
    }

    private void ForgetAll()
    {
        Array.ForEach(Enum.GetValues<FolderPart>(), Forget);
        ArchiveAudit.Forget();
    }
}
