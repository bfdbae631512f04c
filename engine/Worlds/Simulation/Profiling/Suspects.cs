using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Profiling;

/// <summary>Finds the resource that most likely held something up in one interval: the busiest of those on which its phase
/// depends.</summary>
/// <param name="history">When the resources were busy.</param>
/// <param name="path">The nodes that take part.</param>
/// <param name="fromMs">The start of the interval.</param>
/// <param name="untilMs">Its end.</param>
/// <param name="busyMsMin">A resource that was busy for less time cannot explain the wait.</param>
internal sealed class Suspects(BusyHistory history, CommitPath path, double fromMs, double untilMs, double busyMsMin)
{
    /// <summary>Whether applying and queries read accounts from the disk.</summary>
    public required bool ReadsDisk { get; init; }

    private WaitCause Lookups => ReadsDisk ? WaitCause.Disk : WaitCause.Apply;

    /// <summary>The resource of a phase; null if none was busy for long enough.</summary>
    public Gauge? In(WaitPhase phase) => phase switch
    {
        WaitPhase.Admission or WaitPhase.Request => At(path.Origin, WaitCause.Ingress, WaitCause.Egress),
        WaitPhase.Batching => BehindWindow(At(path.Origin, WaitCause.Window)),
        // The leader writes a large body to its disk before it proposes the batch.
        WaitPhase.Dissemination =>
            BehindWindow(Likelier(At(path.Origin, WaitCause.Egress, WaitCause.Window), At(path.Leader, WaitCause.Ingress, WaitCause.Disk))),
        WaitPhase.Ordering => Likelier(
            Likelier(At(path.Leader, WaitCause.Disk, WaitCause.Egress, WaitCause.Window), AtQuorum()), SendingBodies()),
        WaitPhase.Apply => UntilNoticed(At(path.Leader, WaitCause.Apply, WaitCause.StoreStall, Lookups)),
        _ => At(path.Origin, WaitCause.Apply, WaitCause.Egress, Lookups),
    };

    /// <summary>The same for the whole way of a transaction.</summary>
    public Gauge? Anywhere() => Likelier(In(WaitPhase.Dissemination), AtValidators());

    private Gauge? AtValidators() => Likelier(In(WaitPhase.Ordering), In(WaitPhase.Apply));

    /// <summary>A window also fills when what it has let through is held up further on.</summary>
    private Gauge? BehindWindow(Gauge? found) => found?.Cause == WaitCause.Window ? Likelier(found, AtValidators()) : found;

    /// <summary>The admitting node only has to read a notice, so it counts only if the leader was not busy.</summary>
    private Gauge? UntilNoticed(Gauge? atLeader) => Rank(atLeader) >= LoadShares.Queueing ? atLeader : Likelier(atLeader, At(path.Origin));

    /// <summary>Followers may get a body later than the leader.</summary>
    private Gauge? SendingBodies() => Array.Find(history.Of(path.Origin), gauge => gauge.Cause == WaitCause.Egress && Rank(gauge) > 0);

    /// <summary>A commit does not wait for the followers that are held up most.</summary>
    private Gauge? AtQuorum() => path.Followers.Select(follower => At(follower, WaitCause.Disk, WaitCause.Ingress))
        .OrderBy(Rank).ElementAtOrDefault(path.FollowersNeeded - 1);

    /// <summary>Among the resources that a node needs for any work, and some further ones.</summary>
    private Gauge? At(NodeId node, params ReadOnlySpan<WaitCause> further)
    {
        Gauge? found = null;
        foreach (Gauge gauge in history.Of(node))
        {
            bool isNeeded = gauge.Cause is WaitCause.Pause or WaitCause.Quota or WaitCause.Cores or WaitCause.EventLoop;
            foreach (WaitCause cause in further)
                isNeeded |= cause == gauge.Cause;
            found = isNeeded ? Likelier(found, gauge) : found;
        }
        return found;
    }

    private Gauge? Likelier(Gauge? one, Gauge? other) => Rank(other) > Rank(one) ? other : one;

    /// <summary>A stopped process makes everything in it look busy, and full hardware does that to the threads that use it. So these come
    /// first. A window gives way to any resource at which work queues. 0 for a resource that explains nothing.</summary>
    private double Rank(Gauge? gauge)
    {
        if (gauge is null || gauge.BusyMs(fromMs, untilMs) < busyMsMin)
            return 0;
        double share = gauge.Share(fromMs, untilMs);
        return gauge.Cause switch
        {
            WaitCause.Pause or WaitCause.Quota or WaitCause.StoreStall => 2 + share,
            WaitCause.Window => share * LoadShares.Queueing,
            WaitCause.EventLoop or WaitCause.Apply => share,
            // Cores take turns between short and long work, so a disk or NIC that is as full delays more.
            WaitCause.Cores => share >= LoadShares.Saturated ? 1 + (share / 2) : share * LoadShares.Queueing,
            _ => share >= LoadShares.Saturated ? 1 + share : share,
        };
    }
}
