using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Horizons;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>Ranks the combinations of <see cref="SettingsOptions"/> by formulas, so that only a few need a simulation. Not
/// thread-safe.</summary>
internal sealed class SettingsSpace
{
    /// <summary>A setting is changed only if it raises the score by this factor.</summary>
    private const double GainMin = 1.03;

    /// <summary>With this exponent, a second full resource costs a tenth of the score, and one that is half full almost nothing.</summary>
    private const double Sharpness = 6;

    private const double NoticeableUse = 0.3;
    private const double FixedShareMax = 0.9;
    private const int HalvingsMax = 6;
    private const int ValidatorsMin = 3;

    private readonly DesignSpace _space;
    private readonly Division? _division;
    private readonly Change[][] _axes;
    private readonly Dictionary<string, SettingsCandidate?> _judged = new(StringComparer.Ordinal);

    /// <summary>Creates the space around a scenario, with or without a new <see cref="Division"/> of its cores and memory.</summary>
    public SettingsSpace(Design now, IReadOnlyList<Threshold> serviceLevel, IReadOnlyList<string> fixedKeys, CancellationToken cancellation,
        bool divides = false)
        : this(new DesignSpace(now, new PlanTarget(1, serviceLevel), new PlanRules { Fixed = fixedKeys, Deadline = cancellation }))
    {
        _division = divides ? new Division(_space) : null;
        _axes = [.. _axes, .. _division?.Axes() ?? [], .. SettingsOptions.Flow];
    }

    /// <summary>Creates the space within the fixed keys of a search for designs. That search sizes windows itself.</summary>
    public SettingsSpace(DesignSpace space) =>
        (_space, _axes) = (space, SettingsOptions.Of(space.Now.Experiment, space.Target.FinalityLimits.Any()));

    /// <summary>The layouts for a search that keeps the hardware: the scenario, each single option, the peaks, and each peak with one of
    /// its changes taken back. After the deadline, the peaks are left out.</summary>
    public IEnumerable<DesignLayout> Layouts()
    {
        int[] asWritten = new int[_axes.Length];
        IEnumerable<int> axes = Enumerable.Range(0, _axes.Length);
        // Of two waits that both suffice, the longer comes first, because it costs less work.
        IEnumerable<int[]> singles = axes.SelectMany(axis => _axes[axis].Select((_, option) => With(asWritten, axis, option)).Reverse());
        IEnumerable<int[]> best = PeaksInTime().SelectMany(peak => axes.Select(axis => With(peak.Choice, axis, 0)).Append(peak.Choice));
        return singles.Prepend(asWritten).Concat(best).Select(choice => new DesignLayout(design => Chosen(design, choice)))
            .DistinctBy(layout => _space.NameOf(_space.Held(layout.From)));
    }

    /// <summary>The best combination for each place of the balances. Formulas are less exact between those places than within
    /// one.</summary>
    /// <exception cref="OperationCanceledException">The search was cancelled.</exception>
    public IReadOnlyList<SettingsCandidate> Peaks() =>
        [.. Enumerable.Range(0, _axes[SettingsOptions.StateAxis].Length).Select(PeakWith).OfType<SettingsCandidate>()];

    /// <summary>The combinations that differ from one in a single axis, at most two for each: the best option on either side. The last
    /// axes come first, because formulas judge batches and dissemination least well.</summary>
    public IEnumerable<SettingsCandidate> Neighbours(SettingsCandidate of) =>
        from axis in Enumerable.Range(0, _axes.Length).Reverse()
        from side in Others(of.Choice, axis).Where(other => other.Id != of.Id).GroupBy(other => other.Choice[axis] > of.Choice[axis])
        select side.MaxBy(other => other.Score)!;

    /// <summary>A combination with one node in each container; empty if that is not allowed. Formulas do not see how much nodes on one
    /// disk delay each other's syncs, so it often sustains more than its score suggests.</summary>
    public IEnumerable<SettingsCandidate> WithSingleNodes(SettingsCandidate of) => Judge(Lean(of.Choice)) is { } lean ? [lean] : [];

    private static int[] Lean(int[] choice) => [.. choice.Select((option, axis) => axis < SettingsOptions.RoleAxes ? 1 : option)];

    private static int[] With(int[] choice, int axis, int option) => [.. choice[..axis], option, .. choice[(axis + 1)..]];

    private static double Share(ExperimentDefinition experiment, string? organisation) =>
        (double)experiment.Deployment.Containers.Where(c => c.Role == NodeRole.Validator && c.Organisation == organisation)
            .Sum(c => c.Nodes.Count) / experiment.Deployment.Nodes(NodeRole.Validator).Count();

    private Design Chosen(Design design, int[] choice)
    {
        Design set = _axes.Index().Aggregate(design, (changed, axis) => axis.Item[choice[axis.Index]](changed));
        // Caches are sized for the memory of their containers, which a division changes.
        Change withState = _axes[SettingsOptions.StateAxis][choice[SettingsOptions.StateAxis]];
        return _division is null ? set : withState(_division.Of(_space.Hold(set)));
    }

    private IReadOnlyList<SettingsCandidate> PeaksInTime()
    {
        try
        {
            return Peaks();
        }
        catch (OperationCanceledException) when (_space.Rules.Deadline.IsCancellationRequested)
        {
            return [];
        }
    }

    /// <summary>Fewer nodes of one role often gain nothing until the other roles follow, so the climb also starts from single
    /// nodes.</summary>
    private SettingsCandidate? PeakWith(int state)
    {
        int[] asWritten = With(new int[_axes.Length], SettingsOptions.StateAxis, state);
        int[] lean = Lean(asWritten);
        int[][] starts = [asWritten, lean, With(lean, 0, 0), With(lean, SettingsOptions.RoleAxes, 1)];
        SettingsCandidate? start = starts.Select(Judge).MaxBy(candidate => candidate?.Score ?? 0);
        return start is null ? null : WithoutNeedless(Climb(start));
    }

    private SettingsCandidate Climb(SettingsCandidate from)
    {
        while (true)
        {
            int[] choice = from.Choice;
            SettingsCandidate? next = Enumerable.Range(0, _axes.Length).Where(axis => axis != SettingsOptions.StateAxis)
                .SelectMany(axis => Others(choice, axis)).MaxBy(other => other.Score);
            if (next is null || next.Score < GainMin * from.Score)
                return from;
            from = next;
        }
    }

    private SettingsCandidate WithoutNeedless(SettingsCandidate peak)
    {
        SettingsCandidate simplest = peak;
        foreach (int axis in Enumerable.Range(0, _axes.Length).Where(axis => axis != SettingsOptions.StateAxis))
        {
            if (Judge(With(simplest.Choice, axis, 0)) is { } simpler && GainMin * simpler.Score > peak.Score)
                simplest = simpler;
        }
        return simplest;
    }

    private IEnumerable<SettingsCandidate> Others(int[] choice, int axis) => Enumerable.Range(0, _axes[axis].Length)
        .Where(option => option != choice[axis]).Select(option => Judge(With(choice, axis, option))).OfType<SettingsCandidate>();

    /// <summary>Null if the combination is not allowed, does not fit, or is too slow at any load.</summary>
    private SettingsCandidate? Judge(int[] choice)
    {
        _space.Rules.Deadline.ThrowIfCancellationRequested();
        Design design = _space.Hold(Chosen(_space.Now, choice));
        var unjudged = new SettingsCandidate(choice, _space.Changes(design), 0, 0);
        if (!_judged.TryGetValue(unjudged.Id, out SettingsCandidate? judged))
            _judged[unjudged.Id] = judged = IsAllowed(design.Experiment) ? Scored(unjudged, design.Experiment) : null;
        return judged is null ? null : judged with { Choice = choice };
    }

    private SettingsCandidate? Scored(SettingsCandidate candidate, ExperimentDefinition experiment)
    {
        double ceiling = LowestCeiling.Of(experiment).Tps;
        if (ceiling <= 0 || !double.IsFinite(ceiling))
            return null;
        double timely = Enumerable.Range(0, HalvingsMax).Select(halvings => ceiling / (1 << halvings))
            .FirstOrDefault(tps => IsTimely(experiment, tps));
        if (timely <= 0)
            return null;
        double crowding = CeilingLadder.Overloads(experiment, timely, NoticeableUse).Select(resource => resource.Use)
            .Append(FlowLimits.WindowUse(experiment, timely)).Sum(use => Math.Pow(use, Sharpness));
        double score = timely / Math.Pow(Math.Max(1, crowding), 1 / Sharpness);
        return candidate with { CeilingTps = ceiling, TimelyTps = timely, Score = score };
    }

    private bool IsTimely(ExperimentDefinition experiment, double tps)
    {
        var floor = LatencyFloor.WithAnyLeader(experiment, tps);
        return _space.Target.FinalityLimits.All(limit => floor.Finality(limit.Share) <= limit.Seconds);
    }

    /// <summary>Balances may move to memory only if the stated disks still hold the rest of each account.</summary>
    private bool HasRoomForAccounts(ExperimentDefinition design) => design.Storage.IsOnDisk || !_space.Now.Experiment.Storage.IsOnDisk
        || DiskFootprint.Disks(design.Deployment).All(disk => disk.Size is not { } size
            || disk.Containers.Sum(c => c.Nodes.Count * StoredGrowth.State(design, c, existing: 1)) <= size.Bytes);

    /// <summary>With next to no memory for the load, a design passes a probe and fails minutes later. It may be as tight as the
    /// scenario already is.</summary>
    private bool HasRoomForLoad(ExperimentDefinition design)
    {
        static double Taken(Container container) => (double)container.FixedMemory.Bytes / container.Memory.Bytes;
        return design.Deployment.Containers.All(c => Taken(c) <= FixedShareMax
            || _space.Now.Entries.Any(stated => stated.Role == c.Role && Taken(c) <= Taken(stated) && Taken(stated) <= 1));
    }

    /// <summary>Settings may cost validators. But the network still survives the loss of as many containers, hosts and sites, and no
    /// organisation gains votes over another.</summary>
    private bool IsAllowed(ExperimentDefinition design)
    {
        ExperimentDefinition scenario = _space.Now.Experiment;
        int validators = scenario.Deployment.Nodes(NodeRole.Validator).Count();
        return design.Deployment.Nodes(NodeRole.Validator).Count() >= Math.Min(ValidatorsMin, validators)
            && Tolerance.Stated(scenario).Where(unit => unit != LossUnit.Node)
                .All(unit => Tolerance.OfQuorum(design, unit) >= Tolerance.OfQuorum(scenario, unit))
            && scenario.Deployment.Containers.Select(c => c.Organisation).Distinct()
                .All(owner => Math.Abs(Share(design, owner) - Share(scenario, owner)) < 1e-9)
            && _space.HasLinkedNodes(design) && HasRoomForAccounts(design) && HasRoomForLoad(design)
            && (_division?.Allows(design) ?? true);
    }
}
