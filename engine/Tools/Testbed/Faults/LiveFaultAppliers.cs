using Aurigraph.Experiment.Faults;
using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Storage.Faults;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Faults;

/// <summary>Injects a fault into a live run.</summary>
/// <param name="run">The faults of the run.</param>
/// <param name="now">Time since the start of the run.</param>
internal delegate Task LiveFaultApplier(LiveFaults run, Duration now);

/// <summary>How live runs inject each kind of fault. Null: live runs do not support the kind. <see cref="LiveFaultSupport"/> says
/// why.</summary>
internal sealed class LiveFaultAppliers : IFaultAppliers<LiveFaultApplier?>
{
    /// <summary>The supported kinds, for messages. A test compares them with the methods below.</summary>
    public const string Supported = "`crash`, `restart`, `partition`, `isolate`, `slow`, `pause`, `stall`, `diskError`, `link`, `reset`, "
        + "`join`, `leave` and `transfer`";

    /// <summary>The only instance.</summary>
    public static LiveFaultAppliers Instance { get; } = new();

    /// <inheritdoc/>
    public LiveFaultApplier? For(CrashFault fault)
    {
        if (fault.Upgrades || fault.Repair is not null || fault.Disk is DiskAfterCrash.Unsynced or DiskAfterCrash.Restored)
            return null;
        return (run, now) => run.OnTargetAsync(fault, fault.Target, now, (nodes, at) =>
        {
            run.Note(fault, nodes, at);
            return CrashAsync(run, fault, nodes, at, 1);
        });
    }

    /// <inheritdoc/>
    public LiveFaultApplier? For(RestartFault fault) => (run, now) => run.OnTargetAsync(fault, fault.Target, now, (nodes, at) =>
    {
        run.Note(fault, [], at);
        run.Start(nodes);
        return Task.CompletedTask;
    });

    /// <inheritdoc/>
    public LiveFaultApplier? For(PartitionFault fault) => (run, now) =>
        run.OnTargetsAsync(fault, [.. fault.Groups.SelectMany(g => g)], now, (aim, at) =>
        {
            HashSet<NodeId>[] groups = [.. aim.GroupsOf(fault).Select(g => g.ToHashSet())];
            HashSet<NodeId> named = [.. groups.SelectMany(g => g)];
            int rest = fault.Groups.ToList().FindIndex(g => g.Contains("rest"));
            run.Note(aim.Shown, [], at);
            return CutAsync(run, at, fault.For, (from, to) =>
                GroupsOf(from) is { Length: > 0 } mine && GroupsOf(to) is { Length: > 0 } others && !mine.Intersect(others).Any()
                    && (!fault.OneWay || mine.Contains(0)));

            int[] GroupsOf(NodeId node) =>
                [.. Enumerable.Range(0, groups.Length).Where(g => groups[g].Contains(node) || (g == rest && !named.Contains(node)))];
        });

    /// <inheritdoc/>
    public LiveFaultApplier? For(IsolateFault fault) => (run, now) => run.OnTargetAsync(fault, fault.Target, now, (nodes, at) =>
    {
        run.Note(fault, nodes, at);
        return CutAsync(run, at, fault.For, (from, to) => fault.Direction.Cuts(nodes.Contains(from), nodes.Contains(to)));
    });

    /// <inheritdoc/>
    public LiveFaultApplier? For(SlowFault fault) => fault.Cpu < 1 ? null
        : (run, now) => TroubleDisksAsync(run, fault, fault.Target, now, fault.For, DiskFaults.Sound with { Speed = fault.Disk });

    /// <inheritdoc/>
    public LiveFaultApplier? For(PauseFault fault) => (run, now) => run.OnTargetAsync(fault, fault.Target, now, (nodes, at) =>
    {
        run.Note(fault, nodes, at);
        Action resume = run.Pause(nodes);
        run.Continue(at + fault.For, _ =>
        {
            resume();
            return Task.CompletedTask;
        });
        return Task.CompletedTask;
    });

    /// <inheritdoc/>
    public LiveFaultApplier? For(LinkFault fault) => (run, now) => run.OnTargetsAsync(fault, [fault.From, fault.To], now, (aim, at) =>
    {
        run.Note(aim.Shown, [], at);
        return LastAsync(run, at, fault.For, run.Network.Degrade(fault, aim.Paths!, at));
    });

    /// <inheritdoc/>
    public LiveFaultApplier? For(StallFault fault) => (run, now) =>
        TroubleDisksAsync(run, fault, fault.Target, now, fault.For, new DiskOrder(DiskTroubles.Hangs));

    /// <inheritdoc/>
    public LiveFaultApplier? For(DiskErrorFault fault) => fault.Requests == DiskRequests.Syncs ? null
        : (run, now) => TroubleDisksAsync(run, fault, fault.Target, now, fault.For,
            new DiskOrder(fault.Requests == DiskRequests.Writes ? DiskTroubles.Full : DiskTroubles.Unreadable));

    /// <inheritdoc/>
    public LiveFaultApplier? For(ClockFault fault) => null;

    /// <inheritdoc/>
    public LiveFaultApplier? For(MemoryFault fault) => null;

    /// <inheritdoc/>
    public LiveFaultApplier? For(ResetFault fault) => (run, now) =>
        run.OnTargetsAsync(fault, [fault.From, fault.To], now, async (aim, at) =>
        {
            run.Note(aim.Shown, [.. aim.Nodes.SelectMany(end => end)], at);
            foreach ((NodeId from, NodeId to) in aim.Paths!.All)
                await run.SendAsync(from, new ResetOrder(to)).ConfigureAwait(false);
        });

    /// <inheritdoc/>
    public LiveFaultApplier? For(DuplicateFault fault) => null;

    /// <inheritdoc/>
    public LiveFaultApplier? For(TransferFault fault) => (run, now) => run.OnTargetsAsync(fault, [Fault.Leader, fault.To], now, (aim, at) =>
    {
        run.Note(aim.Shown, aim.Nodes[0], at);
        return run.SendAsync(aim.Nodes[0][0], new HandOverOrder(aim.Nodes[1][0]));
    });

    /// <inheritdoc/>
    public LiveFaultApplier? For(JoinFault fault) => (run, now) => run.JoinAsync(fault, now);

    /// <inheritdoc/>
    public LiveFaultApplier? For(LeaveFault fault) => (run, now) =>
        run.OnTargetAsync(fault, fault.Target, now, (nodes, at) => run.LeaveAsync(fault, nodes[0], at));

    /// <summary>Kills nodes, starts them again, and repeats that if the fault says so.</summary>
    private static async Task CrashAsync(LiveFaults run, CrashFault fault, IReadOnlyList<NodeId> nodes, Duration now, int count)
    {
        IReadOnlyList<NodeId> killed = await run.KillAsync(nodes).ConfigureAwait(false);
        if (fault.RestartAfter is not { } pause || killed.Count == 0)
            return;
        run.Continue(now + (pause * (1L << (count - 1))), async at =>
        {
            await run.ChangeDisksAsync(killed, fault.Disk).ConfigureAwait(false);
            run.Start(killed);
            if (count < fault.Crashes)
                run.Continue(at + pause, again => CrashAsync(run, fault, killed, again, count + 1));
        });
    }

    private static Task CutAsync(LiveFaults run, Duration now, Duration length, Func<NodeId, NodeId, bool> isCut) =>
        LastAsync(run, now, length, run.Network.Cut(isCut));

    /// <summary>Puts a network fault that was just added into force, and ends it later.</summary>
    private static Task LastAsync(LiveFaults run, Duration now, Duration length, Action end)
    {
        run.Continue(now + length, at =>
        {
            end();
            return run.SendRulesAsync(at);
        });
        return run.SendRulesAsync(now);
    }

    private static Task TroubleDisksAsync(
        LiveFaults run, Fault fault, string target, Duration now, Duration length, DiskOrder troubles) =>
        run.OnTargetAsync(fault, target, now, (nodes, at) =>
        {
            run.Note(fault, nodes, at);
            run.Continue(at + length, _ => run.EndDiskTroublesAsync(nodes, troubles));
            return run.BeginDiskTroublesAsync(nodes, troubles);
        });
}
