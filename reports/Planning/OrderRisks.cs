using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Planning;

/// <summary>Says what could go wrong with an order.</summary>
internal static class OrderRisks
{
    /// <summary>A spread placement group of EC2 takes this many machines in a zone.</summary>
    private const int SpreadGroupMax = 7;

    /// <summary>The usual margin has failed with real processes at twice this rate; see scenarios/validation/README.md. Where it begins to
    /// fail is a guess: about the highest rate that has run at full speed.</summary>
    private const double UsualMarginTpsMax = 250_000;

    /// <summary>The highest use of a resource with which a design above that rate has been confirmed.</summary>
    private const double ConfirmedUtilisation = 0.5;

    /// <summary>The risks that even a short summary must name: the worst one, a node that cannot be restored, a margin that is known to
    /// be too small, an empty cache, and the optimism of the model about records and high percentiles of finality.</summary>
    public static IEnumerable<string> Foremost(Plan design, PlanRules rules) =>
        Of(design, rules).Take(1).Union(SnapshotWords.Risks(design)).Union(EmptyCache(design)).Union(ThinMargin(design, rules))
            .Union(Optimism(design));

    /// <summary>Whole sentences, the worst first: losing data, then stopping, then missing the target. There is at least one.</summary>
    public static IEnumerable<string> Of(Plan design, PlanRules rules)
    {
        (IReadOnlyList<BillLine> lines, Deployment deployment) = (design.Bill.Lines, design.Experiment.Deployment);
        if (lines.Any(line => line is { Disk.IsErasedByStop: true, Users.Count: > 0 }))
            yield return "Stopping the machines loses the data, because a stop erases their local disks.";
        if (design.Experiment.Storage is { IsOnDisk: false, AccountSize: > StorageSettings.UsualAccountSize and double size })
        {
            yield return $"Transactions can use only the balance of an account. To use all its {NumberFormat.Bytes(size)}, "
                + "set storage.state to disk and pass --fix storage.state.";
        }
        BillLine[] unstated = [.. lines.Where(line => line is { Users.Count: > 0, Machine.Host: { Disk: not { Size: not null } } })];
        if (unstated.MaxBy(line => line.Bytes) is { } fullest)
        {
            yield return $"You stated no size for the disk of {fullest.Machine.Id}, which needs {NumberFormat.DiskSize(fullest.Bytes)} "
                + $"for {NumberFormat.Span(design.Bill.Horizon.Seconds)}. State disk.size and dataPath for each host.";
        }
        if (Tolerance.Indispensable(design.Experiment).ToList() is [_, ..] stoppers)
            yield return $"The loss of {OrderWords.AnyOf(stoppers)} stops the network{Spare(deployment)}.";
        foreach (string risk in SnapshotWords.Risks(design).Concat(ThinMargin(design, rules)))
            yield return risk;
        foreach (string risk in EmptyCache(design))
            yield return risk;
        if (deployment.Containers.Max(c => StoreModel.Of(design.Experiment, c).ClosedShare) is > 0 and double closed)
        {
            yield return $"A node has too little memory to keep {NumberFormat.Percent(closed)} of its state's files open, so its lookups "
                + "read far more. The design allows for that; more memory or a larger storage.writeBuffer avoids it.";
        }
        if (ArchiveWords.Refill(design) is { Length: > 0 } refill)
            yield return refill;
        if (TcpBuffers.Of(design.Experiment, design.Target.Tps) is { } buffers)
            yield return $"{buffers.Advice} A rollout has these settings.";
        if (lines.Any(line => line.Disk is { IsSpinning: true } && line.Users.Any(c => c.Role == NodeRole.Validator)))
            yield return "The logs are on hard disks, because the list offers no SSD. Any other write to them delays finality.";
        if (deployment.Containers.Where(DiskFootprint.Archives).SelectMany(deployment.SharingDiskWith)
            .Any(c => c.Role == NodeRole.Validator))
            yield return "An archive shares its disk with a log, which it delays and can crowd out. Give its container a volume.";
        if (rules.Machines?.Allowed.Contains(MachineTrait.Bursting) == true)
            yield return "You allowed cores that only burst. The design assumes their full speed all day.";
        if (rules.Machines?.Allowed.Contains(MachineTrait.Arm) == true)
            yield return "You allowed Arm machines, but the costs were measured on x86-64.";
        if (rules.Machines?.Allowed.Contains(MachineTrait.Arm) == true && design.Experiment.ChecksInGroups())
        {
            yield return "Arm processors check signatures one by one, which takes several times the cores of this design. "
                + "For them, plan again with --set costs.verifyGroupSpeedup=1.";
        }
        if (rules is { Survive: LossUnit.Host, Machines.Volumes.Count: > 0 } && !deployment.HasBorders())
            yield return $"Two rented machines may share one server. Start them in {Placement(deployment)}, so that they fail separately.";
        bool lacksDisk = lines
            .Any(line => line is { Kind: BillKind.Machine, Price: null, Machine.Host: { Disk: not { StatesSpeed: true } } });
        string disks = lacksDisk ? $", and the disk of {CoreWords.Table(design.Experiment.Costs)}" : "";
        yield return $"The design assumes {CoreWords.Assumed(design.Experiment)}{disks}. Calibrate one machine before you rely on it.";
        foreach (string risk in Optimism(design))
            yield return risk;
        if (OrderWords.Guessed(design) is { Length: > 0 } guessed)
            yield return $"These figures are guesses: {guessed}.";
        if (design.Experiment.RecordLimits().HasRecords && design.Experiment.Costs is { RecordMergeShare: null, StoreMergePerByteNs: > 0 })
            yield return "The cost table has no storeMergePerRecordByte, so the cost of merging records is a guess, and probably too high.";
        if (design.OutsideValidated is { } outside)
            yield return $"The design is far outside the range in which the model was validated, so its error is unknown: {outside}.";
        if (deployment.Gateways.Count > 0 && deployment.Containers.DistinctBy(c => c.Region).Count() > 1)
            yield return "Finality leaves out the way from a gateway to a node in another region, which adds a round trip.";
        if (lines.Any(line => line is { Disk: { Provisioned: null, IsErasedByStop: false }, Users.Count: > 0 }))
            yield return "Local disks are lost with their machine, and several disks of one machine are striped without redundancy.";
    }

    /// <summary>Returns one risk if the design keeps up only because its caches hold the records, and otherwise none.</summary>
    private static IEnumerable<string> EmptyCache(Plan design)
    {
        ExperimentDefinition experiment = design.Experiment;
        if (RecordLoad.Of(experiment) is not { } load || experiment.Storage.Engine != StateEngine.RocksDb)
            yield break;
        double slowest = experiment.Deployment.Containers.Where(c => c.Role != NodeRole.Slim).Min(ColdReadsPerSecond);
        double needed = design.Target.Tps * (load.Named - load.Creates);
        if (needed > slowest)
        {
            yield return $"After a restart or a snapshot, a node has an empty cache. It then needs up to {NumberFormat.Short(needed)} "
                + $"reads a second, but its disk allows about {NumberFormat.Short(slowest)}. Restart one node at a time, at a low load.";
        }

        double ColdReadsPerSecond(Container c)
        {
            var disk = DiskModel.Of(experiment.Costs, experiment.Deployment.DiskOf(c));
            return Math.Min(disk.ReadIops, StoreModel.Of(experiment, c).ReadThreads / disk.ReadLatency.Seconds);
        }
    }

    /// <summary>Returns one risk if real processes have failed at such a rate with such a margin, and otherwise none.</summary>
    private static IEnumerable<string> ThinMargin(Plan design, PlanRules rules)
    {
        bool isOwnNode = design.Experiment.Costs is { Node.IsStated: true, Software: null };
        bool hasConfirmedMargin = rules is { UtilisationMax: <= ConfirmedUtilisation, Survive: not null };
        if (isOwnNode && design.Target.Tps > UsualMarginTpsMax && !hasConfirmedMargin)
        {
            yield return "The margin may be too small: at 500,000 TPS, real validators in slow motion filled their cores and fell "
                + "behind. They kept up in a design that was planned with --max-utilisation 50% and --survive node.";
        }
    }

    /// <summary>Returns a risk for each figure that real nodes are known to miss: throughput with records, and finality beyond its 95th
    /// percentile.</summary>
    private static IEnumerable<string> Optimism(Plan design)
    {
        if (design.Experiment.RecordLimits().HasRecords)
            yield return "With records, real nodes usually sustain less than predicted. Try the design in a live run.";
        IEnumerable<string> limited = design.Target.Conditions.Select(condition => condition.LimitedFinality).OfType<string>();
        if (limited.FirstOrDefault(name => Distribution.PercentileOf(name) > 95) is { } percentile)
        {
            yield return $"The real {percentile} of finality can be much higher, because it depends on pauses, other tenants and network "
                + "switches. Measure it in a live run.";
        }
    }

    private static string Placement(Deployment deployment) => deployment.Hosts.Count <= SpreadGroupMax ? "a spread placement group"
        : "one spread placement group for each role (a role with more than seven machines needs a partition group)";

    private static string Spare(Deployment deployment) => deployment.Gateways.Count == 1 ? "; --survive adds a second gateway" : "";
}
