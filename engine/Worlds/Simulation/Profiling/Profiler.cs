using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Simulation.Recording;
using Aurigraph.Simulation.World;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Simulation.Profiling;

/// <summary>Measures who used each resource of a simulated run, and what its transactions and queries waited for.</summary>
internal sealed class Profiler(SimulatedWorld world)
{
    /// <summary>The uses of so many busy resources are kept, beside the bottleneck and the resources that were waited for.</summary>
    private const int BusiestMax = 64;

    private const double BusyMin = 0.5;

    // At the start and at the end of the measurement window, as far as the run has come.
    private readonly List<WorkReading> _edges = [];

    public BusyHistory History { get; } = new(world);

    /// <summary>The measurement window begins or ends.</summary>
    public void OnEdgeOfWindow() => _edges.Add(new WorkReading(world));

    /// <summary>Returns the result of the run with its profile, and with the reasons for its standstills.</summary>
    public RunResult AddTo(RunResult result)
    {
        History.Look();
        var judge = new WaitJudge(world, History, result);
        WaitProfile transactions = world.Recorder.Transactions.Waits.Profile(judge.Explain);
        WaitProfile queries = world.Recorder.QueryWaits.Profile(judge.Explain);
        StandstillSpan[] standstills = [.. result.Standstills.Select(judge.Explain)];
        IEnumerable<WaitReason?> reasons = transactions.Bands.Concat(queries.Bands).SelectMany(band => band.Parts)
            .Select(part => part.Reason).Concat(standstills.Select(span => span.Reason));
        IEnumerable<Bottleneck> awaited = reasons.Select(reason => reason?.Resource).OfType<Bottleneck>();
        return result with { Standstills = standstills, Profile = new RunProfile(Uses(result, awaited), transactions, queries) };
    }

    private ResourceUse[] Uses(RunResult result, IEnumerable<Bottleneck> awaited)
    {
        if (_edges is not [var start, ..])
            return [];
        WorkReading end = _edges.Count > 1 ? _edges[1] : new WorkReading(world);
        IEnumerable<Bottleneck> busy = BottleneckRule.Hardware(result.Hosts, []).Concat(BottleneckRule.Hardware([], result.Containers))
            .Concat(world.Usage.Parts).Concat(ApplyLanes())
            .Where(resource => resource.Utilisation >= BusyMin).OrderByDescending(resource => resource.Utilisation).Take(BusiestMax);
        return
        [
            .. busy.Prepend(result.Bottleneck).Concat(awaited).DistinctBy(r => $"{r.Name} {r.Place.Id}", StringComparer.Ordinal)
                .Select(r => new ResourceUse(r, new WorkTimes().Add(end.Of(r)).Add(start.Of(r), factor: -1).Shares()))
                .Where(use => use.Shares.Count > 0),
        ];
    }

    private IEnumerable<Bottleneck> ApplyLanes()
    {
        (UsageSnapshot start, UsageSnapshot end) = (world.Usage.Start, world.Usage.End);
        double length = Math.Max(1, (end.At - start.At).Nanoseconds);
        return world.Nodes.Select((node, i) =>
            Bottleneck.At("apply", ResourcePlace.OfNode(node.Id), (end.Nodes[i].Apply - start.Nodes[i].Apply).Nanoseconds / length));
    }
}
