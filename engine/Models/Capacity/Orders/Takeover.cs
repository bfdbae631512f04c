using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>What a loss asks of the validator that takes over the committed stream. The ceilings after a loss deal subscribers evenly,
/// but all those of a lost validator turn to the next one. They have waited for it first, so that one serves them from disk until they
/// have caught up.</summary>
internal sealed class Takeover
{
    /// <summary>Subscribers wait up to 2 s for a silent validator. At this multiple of the stream, they catch up in 4 s.</summary>
    private const double CatchUpPace = 1.5;

    private readonly Layout _layout;
    private readonly Demand _demand;
    private readonly int[] _feeders;
    private readonly int _subscribers;

    /// <summary>The most subscribers that one container has before the loss, and that it takes over.</summary>
    private readonly int _own, _orphans;

    /// <summary>Calculates the worst case of a loss.</summary>
    /// <param name="layout">The design before the loss.</param>
    /// <param name="demand">Its demand at the target.</param>
    /// <param name="unit">What is lost.</param>
    public Takeover(Layout layout, Demand demand, LossUnit unit)
    {
        (_layout, _demand) = (layout, demand);
        KeyValuePair<(int From, int To), int>[] feeds =
        [
            .. layout.Feeds.Where(f => layout.Validators[f.Key.From] > 0 && layout.Containers[f.Key.To].Follow == StreamContent.Full),
        ];
        _feeders = [.. feeds.Select(f => f.Key.From).Distinct()];
        _subscribers = feeds.Sum(f => f.Value);
        _own = feeds.GroupBy(f => f.Key.From).Select(ofOne => ofOne.Sum(f => f.Value)).DefaultIfEmpty().Max();
        int lostContainers = layout.Containers.Where(c => c.Role == NodeRole.Validator)
            .CountBy(c => Tolerance.NameOf(c, c.Nodes[0], unit)).Max(ofUnit => ofUnit.Value);
        _orphans = Math.Min(_subscribers, lostContainers * _own);
    }

    /// <summary>Bytes per second that the validator reads while its new subscribers catch up.</summary>
    public double ReadBytes => CatchUpPace * _orphans * StreamBytes;

    /// <summary>Bytes per second that it sends afterwards, beyond those before the loss.</summary>
    public double SentBytes => Added * StreamBytes;

    private int Added => Math.Min(_orphans, _subscribers - _own);

    private double StreamBytes => _demand.Tps * OriginLoad.BytesPerTransaction(_layout.Experiment);

    /// <summary>The share of each resource that the validator uses. Any validator may be the one.</summary>
    public IEnumerable<(string Resource, double Use)> Uses()
    {
        if (_feeders.Length == 0)
            yield break;
        double sent = _feeders.Max(c => _demand.Egress[_layout.Machine[c]]) + SentBytes;
        yield return (Resources.DiskBandwidth, _layout.ValidatorMachines.Max(DiskUse));
        yield return (Resources.StreamEgress, sent / _layout.ValidatorMachines.Min(m => _layout.NicOf(m).BytesPerSecond));
        if (_layout.Experiment.Costs.Node.IsStated)
            yield return (Resources.StreamLoop, _feeders.Max(LoopUse));
    }

    /// <summary>A busy disk shares its syncs, so only its bytes count.</summary>
    private double DiskUse(int machine)
    {
        var disk = new DiskTime(_layout, machine);
        return disk.Transferring(_demand) + (ReadBytes / _layout.DiskOf(machine).Reads.BytesPerSecond);
    }

    private double LoopUse(int container)
    {
        (int nodes, int loop) = (_layout.Validators[container], _layout.Others(container).Loop);
        double nsPerSubscriber = _feeders.Sum(c => _demand.FollowLoops[_layout.Others(c).Loop]) / _subscribers;
        double withoutStream = _demand.Loops[Layout.All(container).Loop] + _demand.Loops[loop] - _demand.FollowLoops[loop];
        double served = Math.Ceiling((double)(_own + Added) / nodes);
        return (((withoutStream / nodes) + (served * nsPerSubscriber)) / 1e9) + _demand.Paused[container];
    }
}
