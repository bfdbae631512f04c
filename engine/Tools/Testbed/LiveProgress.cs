using Aurigraph.Measurement;
using Aurigraph.Testbed.Faults;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Units;

namespace Aurigraph.Testbed;

/// <summary>Turns the counters of a live run into reports. Each second has the finality of the transactions acknowledged in it.</summary>
/// <param name="hosts">Submit the load.</param>
/// <param name="view">Follows the nodes.</param>
/// <param name="faults">Fires the faults.</param>
internal sealed class LiveProgress(IReadOnlyList<IRunHost> hosts, ClusterView view, LiveFaults faults)
{
    private (Duration At, long Submitted, long Rejected, long Final) _last;
    private int _second;

    /// <summary>Returns what has happened since the last report.</summary>
    /// <param name="now">Time since the start of the load, not negative.</param>
    public RunProgress Next(Duration now) => new(VirtualTime.Zero + now)
    {
        Second = now.Seconds >= _second + 1 ? Row(now) : null,
        Faults = faults.TakeFired(),
    };

    private TimelineRow Row(Duration now)
    {
        HostState[] drivers = [.. hosts.Select(h => h.State)];
        (Duration At, long Submitted, long Rejected, long Final) next =
            (now, drivers.Sum(d => d.Submitted), drivers.Sum(d => d.Refused), view.Final);
        double seconds = (now - _last.At).Seconds;
        double Rate(long count) => count / seconds;
        var recent = new LatencyHistogram();
        foreach (IRunHost host in hosts)
            recent.Add(host.TakeRecentFinality());
        var finality = recent.ToDistribution();
        double offered = Rate(next.Submitted - _last.Submitted), rejected = Rate(next.Rejected - _last.Rejected);
        var row = new TimelineRow(_second, offered, Math.Max(0, offered - rejected), Rate(next.Final - _last.Final), rejected,
            finality.P50, finality.P95, finality.P99, drivers.Sum(d => d.Open)) { Seconds = seconds };
        (_last, _second) = (next, (int)now.Seconds);
        return row;
    }
}
