using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Horizons;

/// <summary>Judges a steady load over hours or days from one short run. Pure. The run gives the pace of the log, what is in flight, and the
/// slopes of lag and merge debt; closed forms give what grows with them. See docs/guide/capacity.md#horizon.</summary>
public static class Horizon
{
    /// <summary>Two days: as long as a new deployment is usually watched.</summary>
    public static readonly Duration Default = Duration.FromSeconds(48 * 3_600);

    /// <summary>A time of failure is found to this part of itself.</summary>
    private const double Resolution = 1e-3;

    /// <summary>The horizon where none is stated: <see cref="Default"/>, or <see cref="Ageing.HorizonMin"/>.</summary>
    public static Duration DefaultFor(ExperimentDefinition scenario) => Duration.Max(Default, Ageing.HorizonMin(scenario));

    /// <summary>Judges a load.</summary>
    /// <param name="experiment">A steady load, as <see cref="Search.SteadyLoad.At"/> makes it, with the service level.</param>
    /// <param name="result">Its simulated run. A window of a few seconds is enough; a longer one finds slower lag.</param>
    /// <param name="horizon">How far to look ahead; positive.</param>
    /// <exception cref="ArgumentOutOfRangeException">The horizon is not positive.</exception>
    /// <exception cref="ArgumentException">The result has no steadiness series.</exception>
    public static HorizonVerdict Judge(ExperimentDefinition experiment, RunResult result, Duration horizon) =>
        Judge(experiment, result, horizon, knees: null);

    /// <summary>The same with the simulated knees of a growing state. Without them, only the ceilings say when it has grown too
    /// much. For the last parameter, see <see cref="Ageing.AddedAtStart"/>.</summary>
    internal static HorizonVerdict Judge(
        ExperimentDefinition experiment, RunResult result, Duration horizon, AgedKnees? knees, long? addedAtStart = null)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        ArgumentNullException.ThrowIfNull(result);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(horizon, Duration.Zero);
        SteadinessSeries series = result.Steadiness ?? throw new ArgumentException("The result has no steadiness series.", nameof(result));
        double seconds = horizon.Seconds;
        var pace = SteadyPace.Of(experiment, result);
        LagTrend[] lags = [.. LagTrend.Of(experiment, result).Where(l => l.IsClear)];
        var stored = new StoredGrowth(experiment, pace, lags, addedAtStart);
        MemoryGrowth[] memory = Memory(experiment, result, pace, stored);
        DiskRoom[] disks = [.. DiskFootprint.Disks(experiment.Deployment)];
        FillTrend? debt = series.Fills.Where(f => !f.LevelsOff)
            .Select(f => FillTrend.First([f], series.SamplesBefore(experiment.Warmup), series.StepSeconds))
            .Where(t => t is { IsDoubtful: false }).MinBy(t => t!.SecondsToFull);
        IEnumerable<HorizonEnd?> ends =
        [
            .. InTheRun(experiment, result, series, pace),
            .. disks.Where(d => d.Size is not null).Select(d =>
                When(t => stored.On(d, t).Bytes > d.Size!.Value.Bytes, seconds, HorizonLimit.Disk, IsFull(d.Owner))),
            .. MemoryEnds(experiment.Deployment, memory, seconds),
            .. lags.Select(l => new HorizonEnd(HorizonLimit.Lag, l.SecondsToFallOut, FallsOut(l.Node))),
            debt is null ? null : new HorizonEnd(HorizonLimit.Merging,
                Math.Max(0, pace.LoadedSeconds - experiment.Duration.Seconds) + debt.SecondsToFull,
                $"merges on {debt.Series.Where} are so far behind that its store stops writes"),
            knees is null ? Outgrown(experiment, stored.Ageing, pace, seconds) : Outgrown(experiment, knees),
        ];
        var verdict = new HorizonVerdict
        {
            Horizon = horizon,
            Tps = pace.Tps,
            MeanShare = experiment.Workload.MeanShare ?? 1,
            Ends = [.. ends.OfType<HorizonEnd>().Where(e => e.Seconds <= seconds).DistinctBy(e => e.Cause, StringComparer.Ordinal)
                .OrderBy(e => e.Seconds)],
            Sentence = "",
            Disks = [.. disks.Select(d => stored.On(d, seconds)).OrderByDescending(d => d.Bytes)],
            Snapshot = stored.Snapshot(seconds),
            NoRoomForSnapshot = disks.Where(d => d.Size is not null).Select(d => NoRoomForSnapshot(stored, d, seconds))
                .MinBy(end => end?.Seconds ?? double.MaxValue),
            Memory = [.. memory.Select(m => new MemoryOutlook(m.Container.Id, m.Container.Memory.Bytes, m.Peak(seconds)))],
            Lags = [.. lags.Select(l => new LagOutlook(l.Node, l.Share, double.IsFinite(l.SecondsToFallOut) ? l.SecondsToFallOut : null))],
            MergeDebtBytesPerSecond = debt?.BytesPerSecond ?? 0,
            ElectionsPerHour = result.Consensus.ElectionsPerHour,
        };
        return verdict with { Sentence = HorizonSentence.Of(verdict) };
    }

    private static string IsFull(string owner) => $"the disk of {owner} is full";

    private static HorizonEnd? NoRoomForSnapshot(StoredGrowth stored, DiskRoom disk, double horizon) =>
        When(t => stored.On(disk, t) is { SnapshotBytes: > 0 } held && held.Bytes + held.SnapshotBytes > held.Size, horizon,
            HorizonLimit.Disk, $"the disk of {disk.Owner} has no room to receive a snapshot");

    private static string FallsOut(NodeId node) => $"{node} falls out of the retained log";

    /// <summary>What has ended the load within the run already. A full disk explains an overload, so it stands in its place.</summary>
    private static IEnumerable<HorizonEnd> InTheRun(
        ExperimentDefinition experiment, RunResult result, SteadinessSeries series, SteadyPace pace)
    {
        double unloaded = experiment.LoadTime.Seconds - pace.LoadedSeconds;
        foreach (FullDisk disk in result.FullDisks)
            yield return new HorizonEnd(HorizonLimit.Disk, Math.Max(0, disk.Seconds - unloaded), IsFull(disk.Owner));
        foreach (LagSeries lag in series.Lags.Where(l => l.Restored is not null))
            yield return new HorizonEnd(HorizonLimit.Lag, Math.Max(0, lag.RestoredAtSeconds - unloaded), FallsOut(lag.Restored!.Value));
        foreach (ContainerFigures killed in result.Containers.Where(c => c.MemoryKills > 0))
            yield return new HorizonEnd(HorizonLimit.Memory, 0, $"the memory of {killed.Id} is full");
        if (SteadyState.Judge(experiment, result) is { Outcome: SteadyOutcome.Overloaded or SteadyOutcome.MissesServiceLevel } failed)
            yield return new HorizonEnd(HorizonLimit.Load, 0, failed.Reason);
    }

    /// <summary>How the memory of each container grows, in the order of the deployment.</summary>
    internal static MemoryGrowth[] Memory(ExperimentDefinition experiment, RunResult result, SteadyPace pace, StoredGrowth stored)
    {
        ILookup<string, MemoryByAccount> held = result.Resources
            .SelectMany(s => s.Rows.Where(r => r.Second + r.Seconds > experiment.Warmup.Seconds).Select(r => (s.Container, r.Memory)))
            .ToLookup(r => r.Container, r => r.Memory, StringComparer.Ordinal);
        // A footprint takes a pass over the deployment, so equal containers share one. Records compare lists by reference.
        NodeId[] none = [];
        Dictionary<(Container Settings, int Nodes), ProcessFootprint> kinds = [];
        return [.. experiment.Deployment.Containers.Select(c => new MemoryGrowth(experiment, c, [.. held[c.Id]], pace, stored, Fresh(c)))];

        ProcessFootprint? Fresh(Container container)
        {
            (Container, int) kind = (container with { Id = "", Nodes = none }, container.Nodes.Count);
            return !experiment.ModelsProcessMemory ? null
                : kinds.TryGetValue(kind, out ProcessFootprint? known) ? known : kinds[kind] = new ProcessFootprint(experiment, container);
        }
    }

    private static IEnumerable<HorizonEnd?> MemoryEnds(Deployment deployment, MemoryGrowth[] memory, double seconds)
    {
        foreach (MemoryGrowth own in memory)
        {
            yield return When(t => own.Claimed(t) > own.Container.Memory.Bytes, seconds, HorizonLimit.Memory,
                $"the memory of {own.Container.Id} is full");
        }
        foreach (Host host in deployment.Hosts)
        {
            MemoryGrowth[] shared = [.. memory.Where(m => m.Container.Host == host.Id)];
            long room = host.Memory.Bytes - deployment.Infrastructure.Where(r => r.Host == host.Id).Sum(r => r.Memory.Bytes);
            yield return When(t => shared.Sum(m => m.Needed(t)) > room, seconds, HorizonLimit.Memory,
                $"the memory of host {host.Id} is full");
        }
    }

    /// <summary>The state grows until a ceiling is below the load.</summary>
    private static HorizonEnd? Outgrown(ExperimentDefinition experiment, Ageing ageing, SteadyPace pace, double seconds)
    {
        if (!Ageing.Grows(experiment) || Below(pace.LoadedSeconds) is not null || Below(seconds) is not { } ceiling)
            return null;
        return When(t => Below(t) is not null, seconds, HorizonLimit.State,
            $"the state has grown so much that the ceiling `{ceiling.Resource}` of {ceiling.Where} is below the load");

        Ceiling? Below(double time) => ageing.LowestAt(time) is { } lowest && lowest.Tps < pace.Tps ? lowest : null;
    }

    /// <summary>The state grows until the highest load is below the load. Two searches for the same knee differ a little.</summary>
    private static HorizonEnd? Outgrown(ExperimentDefinition experiment, AgedKnees knees)
    {
        double tps = Math.Min(experiment.Workload.PeakRate, knees.Young);
        if (knees.Old * Search.KneeSearch.UsualResolution >= knees.Young)
            return null;
        var ageing = new Ageing(experiment, tps);
        Func<double, double> highest = ageing.Highest(knees);
        return When(t => highest(t) < tps, knees.Seconds, HorizonLimit.State, "") is not { } end ? null : end with
        {
            Cause = $"the state has grown to {NumberFormat.DiskSize(ageing.StateBytesAt(end.Seconds))}, "
                + "and the load is no longer sustained",
        };
    }

    /// <summary>Finds when something begins that then stays; null if it has not begun at the horizon.</summary>
    private static HorizonEnd? When(Func<double, bool> hasBegun, double horizon, HorizonLimit limit, string cause)
    {
        if (!hasBegun(horizon))
            return null;
        (double before, double after) = (0, hasBegun(0) ? 0 : horizon);
        while (after - before > Resolution * Math.Max(1, after))
        {
            double middle = (before + after) / 2;
            (before, after) = hasBegun(middle) ? (before, middle) : (middle, after);
        }
        return new HorizonEnd(limit, after, cause);
    }
}
