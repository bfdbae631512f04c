using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Consensus.Streaming;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>What a loss asks of the validators that take over the committed stream. Each subscriber of a lost validator turns to its first
/// fallback that is left. It has waited for the lost one first, so it is served from disk until it has caught up.</summary>
internal sealed class Takeover
{
    /// <summary>Subscribers wait up to 2 s for a silent validator. At this multiple of the stream, they catch up in 4 s.</summary>
    private const double CatchUpPace = 1.5;

    private readonly Layout _layout;
    private readonly Demand _demand;

    /// <summary>The number of subscribers of each container that has any before the loss.</summary>
    private readonly Dictionary<int, int> _own;

    /// <summary>The most subscribers that one container takes over, and that one has afterwards.</summary>
    private readonly int _orphans, _served;

    /// <summary>Calculates the worst case of a loss.</summary>
    /// <param name="layout">The design before the loss.</param>
    /// <param name="demand">Its demand at the target.</param>
    /// <param name="unit">What is lost.</param>
    public Takeover(Layout layout, Demand demand, LossUnit unit)
    {
        (_layout, _demand) = (layout, demand);
        _own = layout.PublishersAt(demand.Tps).Feeds.Where(f => !f.Subscriber.TakesHeaders).CountBy(f => f.Publisher.Container)
            .ToDictionary();
        KeyValuePair<(string Lost, int From), int>[] taken = [.. Moves(layout, demand.Tps, unit).CountBy(move => (move.Lost, move.From))];
        _orphans = taken.Select(t => t.Value).DefaultIfEmpty().Max();
        _served = taken.Select(t => t.Value + _own.GetValueOrDefault(t.Key.From)).Concat(_own.Values).DefaultIfEmpty().Max();
    }

    /// <summary>Bytes per second that the validator reads while its new subscribers catch up.</summary>
    public double ReadBytes => CatchUpPace * _orphans * StreamBytes;

    private double StreamBytes => _demand.Tps * _layout.Experiment.TransactionBytes;

    /// <summary>For each subscriber of bodies that a loss takes its publisher from: the name of the lost unit, the container that takes
    /// over, and the subscriber's container.</summary>
    public static IEnumerable<(string Lost, int From, int To)> Moves(Layout layout, double tps, LossUnit unit)
    {
        PublisherOrder order = layout.PublishersAt(tps);
        string UnitOf(StreamNode node) => Tolerance.NameOf(layout.Containers[node.Container], node.Id, unit);
        return from feed in order.Feeds
               let lost = UnitOf(feed.Publisher)
               where !feed.Subscriber.TakesHeaders && UnitOf(feed.Subscriber) != lost
               from next in order.For(feed.Subscriber.Id).Where(validator => UnitOf(validator) != lost).Take(1)
               select (lost, next.Container, feed.Subscriber.Container);
    }

    /// <summary>The share of each resource that the validator uses. Any validator may be the one.</summary>
    public IEnumerable<(string Resource, double Use)> Uses()
    {
        if (_own.Count == 0)
            yield break;
        double sent = _own.Keys.Max(c => _demand.Egress[_layout.Machine[c]]) + (_orphans * StreamBytes);
        yield return (Resources.DiskBandwidth, _layout.ValidatorDisks.Max(DiskUse));
        yield return (Resources.StreamEgress, sent / _layout.ValidatorMachines.Min(m => _layout.NicOf(m).BytesPerSecond));
        if (_layout.Experiment.Costs.Node.IsStated)
            yield return (Resources.StreamLoop, _own.Keys.Max(LoopUse));
    }

    /// <summary>A busy disk shares its syncs, so only its bytes count.</summary>
    private double DiskUse(int index)
    {
        var disk = new DiskTime(_layout, index);
        return disk.Transferring(_demand) + (ReadBytes / _layout.DiskOf(index).Reads.BytesPerSecond);
    }

    private double LoopUse(int container)
    {
        (int nodes, int loop) = (_layout.Validators[container], _layout.Others(container).Loop);
        double nsPerSubscriber = _own.Keys.Sum(c => _demand.FollowLoops[_layout.Others(c).Loop]) / _own.Values.Sum();
        double withoutStream = _demand.Loops[Layout.All(container).Loop] + _demand.Loops[loop] - _demand.FollowLoops[loop];
        double served = Math.Ceiling((double)_served / nodes);
        double busy = ((withoutStream / nodes) + (served * nsPerSubscriber)) / 1e9;
        // As a run reports it: a share of the time in which no collection stops the thread.
        return busy / Math.Max(1e-9, 1 - _demand.Paused[container]);
    }
}
