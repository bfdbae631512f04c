using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Disk;

/// <content>Slowed nodes. The nodes of one speed form a tier, and tiers take turns on the device. A turn that takes the device a time t
/// occupies a tier at factor f for t / f. The device is free for other tiers after t, while the tier's new writes gather for its next
/// sync.</content>
public sealed partial class VirtualDisk
{
    /// <summary>About 30 years. Longer times, as on a stalled disk, are cut to this, so that sums cannot overflow.</summary>
    private const double LongestNs = 1e18;

    /// <summary>A tier for each speed that a node has now.</summary>
    private readonly List<SpeedTier> _tiers;

    /// <summary>Sets the speed of a node's disk operations; 1 is full speed. What is left of operations in progress goes at the new speed,
    /// so a stall ends together with its cause.</summary>
    /// <param name="node">Index of the node among those that share the disk, from 0.</param>
    /// <param name="factor">In (0, 1].</param>
    public void SetSpeed(int node, double factor)
    {
        if (!(factor > 0 && factor <= 1))
            throw new ArgumentOutOfRangeException(nameof(factor), factor, "A speed factor lies in (0, 1].");
        SpeedTier from = _users[node].Tier;
        if (from.Factor == factor)
            return;
        SpeedTier? to = _tiers.Find(tier => tier.Factor == factor);
        if (to is null)
            _tiers.Add(to = new SpeedTier(factor));
        _users[node].Changed = (_kernel.Now, ClockOf(node));
        _users[node].Tier = to;
        MoveOperations(node, from, to);
        if (!_users.Any(user => user.Tier == from))
            _tiers.Remove(from);
        foreach (LateCompletion late in _users[node].Late)
            late.Schedule();
        ServeNext();
    }

    /// <summary>The speed of a node's disk operations, in (0, 1].</summary>
    internal double SpeedOf(int node) => _users[node].Tier.Factor;

    /// <summary>A clock that runs at a node's speed, in nanoseconds. A latency that is measured on it follows every change of speed.
    /// Without a change, it shows the time of the run.</summary>
    internal double ClockOf(int node)
    {
        (VirtualTime at, double clockNs) = _users[node].Changed;
        return clockNs + ((_kernel.Now - at).Nanoseconds * SpeedOf(node));
    }

    /// <summary>How long a node's clock needs at its current speed to reach a reading; zero if it has.</summary>
    internal Duration TimeUntil(int node, double clockNs) => Bounded((clockNs - ClockOf(node)) / SpeedOf(node));

    private static Duration Bounded(double nanoseconds) => new((long)Math.Round(Math.Clamp(nanoseconds, 0, LongestNs)));

    private void MoveOperations(int node, SpeedTier from, SpeedTier to)
    {
        foreach (ref DiskQueue queue in from.Queues)
        {
            DiskQueue waiting = queue.TakeAll(operation => operation.Node == node);
            while (waiting.First is { } operation)
                to.Queues[(int)operation.Traffic].Add(waiting.Take());
        }
        DiskQueue held = from.Held.TakeAll(operation => operation.Node == node);
        if (held.Count > 0)
            Hold(to, held, Bounded((from.HeldUntil - _kernel.Now).Nanoseconds * from.Factor / to.Factor));
    }

    /// <summary>Holds those of the operations that need more time than the device took, and returns the others.</summary>
    private DiskQueue HoldBack(DiskQueue served)
    {
        foreach (SpeedTier tier in _tiers.Where(t => t.HoldsBack))
        {
            DiskQueue own = served.TakeAll(operation => _users[operation.Node].Tier == tier);
            if (own.Count > 0)
                Hold(tier, own, Bounded((TransferTime(own) + _syncTime).Nanoseconds * ((1 / tier.Factor) - 1)));
        }
        return served;
    }

    /// <summary>A tier can already hold operations only if a node has just changed its speed. All then end together, which keeps the
    /// writes of each node in order.</summary>
    private void Hold(SpeedTier tier, DiskQueue operations, Duration time)
    {
        tier.HeldUntil = tier.Held.Count > 0 ? VirtualTime.Max(tier.HeldUntil, _kernel.Now + time) : _kernel.Now + time;
        while (operations.Count > 0)
            tier.Held.Add(operations.Take());
        _kernel.PostAt(tier.HeldUntil, new HoldEnd(this, tier));
    }

    /// <summary>Ends the turn of a tier's held operations, unless they have moved or their time has changed.</summary>
    private sealed class HoldEnd(VirtualDisk disk, SpeedTier tier) : IKernelEvent
    {
        public void Fire(long argument)
        {
            if (tier.Held.Count == 0 || tier.HeldUntil != disk._kernel.Now)
                return;
            DiskQueue held = tier.Held;
            tier.Held = default;
            disk.Conclude(held);
        }
    }
}
