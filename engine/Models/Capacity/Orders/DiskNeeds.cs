using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>The room that the nodes of a design need at the horizon, in closed form.</summary>
internal sealed class DiskNeeds
{
    /// <summary>Leaves room for what <see cref="DiskFootprint"/> does not model.</summary>
    private const double BytesMin = 10e9;

    /// <summary>A second copy of the state is there only for a while, so it may use most of the margin of a disk. The file system keeps
    /// about 7 % to itself.</summary>
    private const double FilledBySnapshotMax = 0.9;

    private readonly StoredGrowth _growth;
    private readonly double _seconds;
    private readonly double _filledMax;

    public DiskNeeds(ExperimentDefinition experiment, double tps, PlanRules rules)
    {
        var layout = new Layout(experiment, Layout.LeaderKinds(experiment)[0]);
        double batches = OriginLoad.Of(experiment, layout.Origins, tps, layout.Round()).Sum(origin => origin.Batches);
        var pace = new SteadyPace(tps, batches, tps * experiment.TransactionBytes, 0);
        _growth = new StoredGrowth(experiment, pace, [], rules.AddedRecordsAtStart);
        (_seconds, _filledMax) = (rules.HorizonOfBill(experiment).Seconds, rules.UtilisationMax);
    }

    /// <summary>The bytes that some containers hold together.</summary>
    public double Stored(params IReadOnlyList<Container> containers) =>
        containers.Count == 0 ? 0 : _growth.On(new DiskRoom("", null, containers), _seconds).Bytes;

    /// <summary>The further bytes that they hold while all their nodes receive a snapshot.</summary>
    public double ForSnapshots(params IReadOnlyList<Container> containers) =>
        containers.Count == 0 ? 0 : _growth.On(new DiskRoom("", null, containers), _seconds).SnapshotBytes;

    /// <summary>The bytes of their states and of those snapshots. Unlike their logs, these do not depend on the size of batches.</summary>
    public double ForStates(params IReadOnlyList<Container> containers)
    {
        DiskOutlook held = _growth.On(new DiskRoom("", null, containers), _seconds);
        return held.StateBytes + held.SnapshotBytes;
    }

    /// <inheritdoc cref="StoredGrowth.Snapshot"/>
    public SnapshotModel? Snapshot() => _growth.Snapshot(_seconds);

    /// <summary>The size to buy for them, in whole gigabytes. It has room for snapshots.</summary>
    public ByteCount Size(params IReadOnlyList<Container> containers)
    {
        DiskOutlook held = _growth.On(new DiskRoom("", null, containers), _seconds);
        double bytes = Math.Max(held.Bytes / _filledMax, (held.Bytes + held.SnapshotBytes) / Math.Max(_filledMax, FilledBySnapshotMax));
        return new((long)Math.Ceiling(Math.Clamp(bytes, BytesMin, DiskFootprint.SizeMax.Bytes) / 1e9) * 1_000_000_000);
    }

    /// <summary>Gives disks their sizes, but leaves bought machines alone.</summary>
    /// <param name="design">The design.</param>
    /// <param name="sizesAll">Whether every disk gets the size that it needs; otherwise only stated ones that would fill.</param>
    public Design Provide(Design design, bool sizesAll)
    {
        // The pace of a run differs a little from the calculated one.
        ByteCount? Sized(ByteCount? stated, params IReadOnlyList<Container> users) =>
            sizesAll || stated?.Bytes < 1.02 * Stored(users) ? Size(users) : stated;
        IReadOnlyList<Container> all = design.Experiment.Deployment.Containers;
        return design.WithContainers(c => c is { Host: not null, DiskSize: null } or { Volume: not null } ? c
                : c with { DiskSize = Sized(c.DiskSize, c) })
            .WithHosts((host, _) => design.Bought.ContainsKey(host.Id) ? host
                : host.WithDiskSize(Sized(host.Disk?.Size, [.. all.Where(c => c.Host == host.Id && c.Volume is null)])));
    }

    /// <summary>Names a disk that is too small, with the remedy; null if none is.</summary>
    public string? Shortage(Deployment deployment) => DiskFootprint.Disks(deployment)
        .Where(disk => Stored(disk.Containers) > 1.001 * _filledMax * disk.Size?.Bytes)
        .Select(disk => $"{disk.Owner} needs a disk of {NumberFormat.DiskSize(Stored(disk.Containers) / _filledMax)} for "
            + $"{NumberFormat.Span(_seconds)} and has {NumberFormat.DiskSize(disk.Size!.Value.Bytes)}; "
            + "shorten storage.retention or --horizon")
        .FirstOrDefault();
}
