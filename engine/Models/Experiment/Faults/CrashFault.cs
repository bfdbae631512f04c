using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>The target crashes and loses what was not durable.</summary>
/// <param name="At">When it first happens.</param>
/// <param name="Target">Node, container, host, region, leader or follower.</param>
/// <param name="RestartAfter">Time until the restart; null if the target stays down.</param>
/// <param name="Every">Time between repetitions.</param>
/// <param name="Until">End of the repetition.</param>
/// <param name="Crashes">How often it crashes in a row. It runs for <paramref name="RestartAfter"/> in between, and is down twice as long
/// each time.</param>
/// <param name="Disk">What it finds on its disk when it restarts.</param>
public sealed record CrashFault(
    Duration At, string Target, Duration? RestartAfter, Duration? Every, Duration? Until, DiskAfterCrash Disk = DiskAfterCrash.Kept,
    int Crashes = 1)
    : Fault(At, Every, Until)
{
    /// <summary>Whether the target restarts with the newest protocol version, and keeps it from then on.</summary>
    public bool Upgrades { get; init; }

    /// <summary>The part of the data folder that needs a repair at the restart; null if none does.</summary>
    public FolderPart? Repair { get; init; }

    /// <summary>Reads the fault from a scenario.</summary>
    public static CrashFault Read(IFaultFields fields)
    {
        (Duration at, Duration? every, Duration? until) = fields.Times();
        string target = fields.TargetWithGateways("crash",
            "Node, container, host or region that crashes. A host crashes with its gateway. What was not durable is lost.");
        Duration? restartAfter = fields.Time("restartAfter", "Time from the crash to the restart.", "no restart");
        DiskAfterCrash disk = fields.Choice("disk",
            "Disk at the restart. `kept`: everything durable is still there. `torn`: so are some of the writes that were in progress. " +
            "`unsynced`: the power fails. With `simulation.detail: full`, a random part of what was not synced is lost; otherwise, with " +
            "`storage.sync: none`, all writes of the last 30 s are. " +
            "`damaged`: a bit of the log has flipped; the node finds that and refuses to start. `wiped`: the disk is empty, as after a " +
            "replacement, and a validator rejoins as a new member. `restored`: the data folder is backed up after the crash, and copied " +
            "to a new disk without a sync. Only with `simulation.detail: full` does that differ from `kept`.", DiskAfterCrash.Kept);
        int crashes = fields.Times("crashes", "How often it crashes in a row. It runs for `restartAfter` in between, and is down twice " +
            "as long each time.");
        bool upgrades = fields.Planned("upgrade", "Whether it restarts without `live.protocolVersion`, and so speaks the newest protocol " +
            "version. Only `simulation.detail: full` has protocol versions.");
        FolderPart? repair = fields.Option<FolderPart>("repair", "With `simulation.detail: full`: a part of the data folder that is " +
            "damaged or missing at the restart. An operator then repairs it as the manual says. `segment`, `catalog` and `start` are " +
            "parts of an archive. With `outdated`, a business or slim node gets an older copy of its folder, and with `foreign` a " +
            "folder with another history. With `results`, the `application` of a business node gives other results. A node that lacks " +
            "the part simply restarts.");
        if (repair is not null && restartAfter is null)
            fields.Refuse("repair", "a folder is repaired when its node restarts, but this one stays down; add `restartAfter: 1s`");
        if (repair is not null && disk is not (DiskAfterCrash.Kept or DiskAfterCrash.Torn or DiskAfterCrash.Unsynced))
            fields.Refuse("repair", "this `disk` already replaces or damages the folder; remove one of the two keys");
        if (upgrades && restartAfter is null)
            fields.Refuse("upgrade", "a node is upgraded when it restarts, but this one stays down; add `restartAfter: 1s`");
        if (disk != DiskAfterCrash.Kept && restartAfter is null)
            fields.Refuse("disk", "the state of the disk matters when the node restarts, but this one stays down; add `restartAfter: 1s`");
        if (crashes > 1 && restartAfter is null)
            fields.Refuse("crashes", "a node that stays down crashes only once; add `restartAfter: 1s`");
        return new CrashFault(at, target, restartAfter, every, until, disk, crashes) { Upgrades = upgrades, Repair = repair };
    }

    /// <inheritdoc/>
    public override Duration? Length =>
        Disk == DiskAfterCrash.Damaged ? null : RestartAfter * ((1L << Crashes) + Crashes - 2);

    /// <inheritdoc/>
    public override IEnumerable<string> Disturbs(Deployment deployment) => [Target];

    /// <inheritdoc/>
    public override bool LosesData =>
        Disk is DiskAfterCrash.Wiped or DiskAfterCrash.Damaged || Repair is FolderPart.Log or FolderPart.State or FolderPart.Identity;

    /// <inheritdoc/>
    public override IEnumerable<string> GatewayTargets() => [Target];

    /// <summary>Whether the machine of a container fails, and not only processes on it. A container without a host is a machine of its
    /// own.</summary>
    public bool TakesMachineOf(Container container) =>
        container.Places().Append(container.HostOnNetwork ?? container.Id).Contains(Target, StringComparer.Ordinal);

    /// <inheritdoc/>
    public override TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world) => world.For(this);

    /// <inheritdoc/>
    public override string Describe(NodeId chosen) =>
        $"{NameOf(Target, chosen)} crashed{(Crashes > 1 ? $" {Crashes} times" : "")}" + Disk switch
        {
            DiskAfterCrash.Wiped => " and lost its disk",
            DiskAfterCrash.Damaged => " and its log was damaged",
            DiskAfterCrash.Torn => " in the middle of a write",
            DiskAfterCrash.Unsynced => " and lost its unsynced writes",
            DiskAfterCrash.Restored => " and was restored from a backup",
            _ => "",
        } + (Repair is null ? "" : " and needed a repair of its data folder") + (Upgrades ? " and was upgraded" : "");

    /// <inheritdoc/>
    public override IEnumerable<(string Code, string Text)> Warnings(ExperimentDefinition experiment)
    {
        string target = Target == Follower ? "follower" : Target;
        if (Every is { } every && RestartAfter is { } after && after >= every)
            yield return ("faults.overlap",
                $"`{target}` crashes every {every} and restarts after {after}: it may still be down at the next crash.");
        if (Every is not null && RestartAfter is null)
            yield return ("faults.no-restart", $"`{target}` crashes repeatedly and is never restarted.");
        if (Disk == DiskAfterCrash.Restored && experiment.Simulation.Detail != SimulationDetail.Full)
            yield return ("faults.no-effect", $"`{target}` is restored from a backup, but there are no files to restore, so its disk " +
                "is simply kept. Set `simulation.detail: full`.");
        if (Upgrades && experiment.Live.NewestVersion == PeerVersions.Newest)
            yield return ("faults.nothing-to-upgrade", $"`{target}` is upgraded, but speaks the newest protocol version from the start. " +
                "Remove `upgrade`. To simulate a network that has yet to move to that version, set `simulation.storedProtocol`.");
    }
}

/// <summary>What a node finds on its disk when it restarts.</summary>
public enum DiskAfterCrash
{
    /// <summary>Everything that was durable.</summary>
    Kept,

    /// <summary>Everything that was durable, and some of the writes in progress.</summary>
    Torn,

    /// <summary>Everything that was synced. Without syncs, the writes of the last 30 s are lost.</summary>
    Unsynced,

    /// <summary>A log with a flipped bit.</summary>
    Damaged,

    /// <summary>Nothing: the disk is emptied before the restart.</summary>
    Wiped,

    /// <summary>A copy of what it had, which is not synced yet.</summary>
    Restored,
}
