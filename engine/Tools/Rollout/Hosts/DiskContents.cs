using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Rollout.Monitoring;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Hosts;

/// <summary>What nodes will store if the measured load of their scenario goes on day and night, by the formulas of a bill.</summary>
internal sealed class DiskContents(ExperimentDefinition experiment)
{
    /// <summary>What ext4 keeps from the nodes: 5 % for root, and about 2 % for its tables.</summary>
    private const int FileSystemPercent = 7;

    private static readonly Duration Month = Duration.FromSeconds(30 * 86_400);

    private Duration Horizon => PlanRules.Default.HorizonOfBill(experiment);

    private DiskNeeds AtHorizon => field ??= After(Horizon);

    private DiskNeeds AfterOneMonth => field ??= After(Month);

    private DiskNeeds AfterTwoMonths => field ??= After(Month + Month);

    private double Tps => Math.Max(1, experiment.Workload.MeanShare is not null ? TracePeak.Rate(experiment.Workload)
        : experiment.Workload.Closed is null ? experiment.Workload.MeanRate(experiment.Warmup, experiment.LoadTime)
        : experiment.ExpectedTransactions() / experiment.LoadTime.Seconds);

    /// <summary>The bytes for which a disk must have room. If its data still grows after a month, only its stated size tells for how long
    /// it was ordered, so the data counts at most with the share that a plan fills.</summary>
    public long BytesOn(DataDisk disk)
    {
        bool keepsGrowing = AfterTwoMonths.Stored(disk.Containers) > 1.01 * AfterOneMonth.Stored(disk.Containers);
        double bytesMax = keepsGrowing ? PlanRules.Default.UtilisationMax * (disk.Size?.Bytes ?? 0) : DiskFootprint.SizeMax.Bytes;
        return (long)Math.Min(AtHorizon.Stored(disk.Containers), bytesMax);
    }

    /// <summary>A warning if even a disk of the stated size would be almost full; otherwise null.</summary>
    public string? Shortage(DataDisk disk)
    {
        const double UsableShare = (100 - FileSystemPercent - AlertRules.DiskFreePercentMin) / 100.0;
        if (disk.Size is not { } size)
            return null;
        double stored = AtHorizon.Stored(disk.Containers);
        return stored <= UsableShare * size.Bytes ? null
            : $"Within {NumberFormat.Span(Horizon.Seconds)} at the scenario's load, nodes store {NumberFormat.DiskSize(stored)} on "
                + $"{disk.Title}, which has {NumberFormat.DiskSize(size.Bytes)}. Give it {NumberFormat.DiskSize(stored / UsableShare)}"
                + (disk.Containers.Any(DiskFootprint.Archives) ? ", or set a shorter storage.retention." : ".");
    }

    private DiskNeeds After(Duration time) => new(experiment, Tps, PlanRules.Default with { Horizon = time });
}
