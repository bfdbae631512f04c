using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Orders;
using Aurigraph.Consensus;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>Builds the machines of a design from parts: cores, memory, and one class each of NIC and disk. Fixed keys stay.</summary>
/// <param name="space">The rules and the parts.</param>
/// <param name="shortage">Knows the load, and what a design lacks for it.</param>
internal sealed class PartChoice(DesignSpace space, Shortage shortage)
{
    private readonly ContainerSizes _sizes = new(space, shortage);

    /// <summary>The smallest hardware that there is. An unlimited resource has no price, so it stays. A smaller container saves nothing
    /// on a server that the user has.</summary>
    public static Design Stripped(Design design, DesignSpace space)
    {
        (Bandwidth nic, ByteCount memory) = (space.Parts.Nics[0].Bandwidth, ContainerSizes.Memory(0));
        HashSet<string?> owned = [.. design.Hosts.Where((_, index) => space.Rules.IsForOrder && space.OwnsHost(index)).Select(h => h.Id)];
        return space.Hold(design.WithContainers(c => owned.Contains(c.Host) ? c : c with { Cores = Math.Min(1, c.Cores), Memory = memory })
            .WithHosts((h, _) => h with { Cores = Math.Min(2, h.Cores), Memory = memory, Nic = h.Nic?.IsUnlimited == false ? nic : h.Nic })
            .With(e => e.Network.Nic.IsUnlimited ? e : e with { Network = e.Network with { Nic = nic } })
            .WithDisk(DisksOf(space)[0], old => !old.Writes.IsUnlimited));
    }

    /// <summary>Adds parts to a design, with the first class of disk that is enough. If none is, returns what lacks least.</summary>
    /// <param name="design">The design with the hardware to build on.</param>
    /// <param name="trustsMemory">Whether the memory of the scenario is enough for containers that hold no more than before.</param>
    public SizedDesign Of(Design design, bool trustsMemory)
    {
        design = WithCores(FlowLimits.WithRoomForQueues(design, space, shortage.Tps));
        SizedDesign closest = Grown(design, trustsMemory);
        foreach (DiskSpeed disk in DisksOf(space).TakeWhile(_ => closest.Lacks.Keys.Any(MayGainByDisk)))
        {
            Design faster = space.Hold(closest.Design.WithDisk(disk, old => Improves(disk.Model, old)));
            if (!HaveSameDisks(faster, closest.Design) && Grown(faster, trustsMemory) is var other && IsCloser(other, closest))
                closest = other;
        }
        return closest;
    }

    /// <summary>The cores, the memory and the NICs that a design needs in any case. <see cref="Of"/> only adds to them.</summary>
    public Design Least(Design design)
    {
        design = space.Hold(_sizes.WithMemory(WithCores(FlowLimits.WithRoomForQueues(design, space, shortage.Tps)), isTrusted: false));
        ExperimentDefinition e = design.Experiment;
        if (e.Deployment.Containers.Any(c => c.Host is not null) || e.Workload.SubmitTo == NodeRole.Validator)
            return design;
        // Each validator receives every transaction.
        int validators = e.Consensus.Dissemination == DisseminationMode.Leader ? 1
            : e.Deployment.Containers.Where(c => c.Role == NodeRole.Validator).Max(c => c.Nodes.Count);
        double bytes = shortage.Tps * e.TransactionBytes * WireCompression.OfTransactions(e);
        return validators * bytes / e.Network.Nic.BytesPerSecond is > 1 and double use ? space.Hold(WithFasterNics(design, use)) : design;
    }

    private static bool MayGainByDisk(string lack) => lack == Shortage.Finality || Shortage.IsOfDisk(lack);

    private static bool HaveSameDisks(Design one, Design other) =>
        DiskModel.Of(one.Experiment.Costs) == DiskModel.Of(other.Experiment.Costs)
        && one.Hosts.Select(host => host.Disk).SequenceEqual(other.Hosts.Select(host => host.Disk));

    private static bool IsCloser(SizedDesign one, SizedDesign other) =>
        other.Lacks.Any(lack => one.Lacks.GetValueOrDefault(lack.Key) <= Math.Max(1, SearchConstants.Progress * lack.Value))
        && !one.Lacks.ContainsKey(Resources.Memory);

    /// <summary>The classes by rising price. An order has no hard disks, because its logs would be on them, unless nothing else is for
    /// sale.</summary>
    private static DiskSpeed[] DisksOf(DesignSpace space)
    {
        DiskSpeed[] all = [.. space.Parts.Disks.Select(disk => disk.Speed)];
        DiskSpeed[] flash = [.. all.Where(disk => disk.SyncSeconds.Value < SearchConstants.SpinningSyncSeconds)];
        return space.Rules.IsForOrder && flash.Length > 0 ? flash : all;
    }

    private static bool Improves(DiskModel disk, DiskModel old) => !old.Writes.IsUnlimited
        && (disk.Writes.BytesPerSecond > old.Writes.BytesPerSecond || disk.ReadIops > old.ReadIops || disk.SyncLatency < old.SyncLatency);

    private Design WithCores(Design design) => space.Hold(_sizes.WithCores(space.Hold(_sizes.WithThreads(design))));

    /// <summary>Gives a design more of all that it lacks, except disks, for as long as that helps.</summary>
    private SizedDesign Grown(Design design, bool trustsMemory)
    {
        SizedDesign Fitted(Design changed) => shortage.Of(space.Hold(_sizes.WithMemory(space.Hold(changed), trustsMemory)));
        SizedDesign sized = Fitted(design);
        for (int round = 0; round < SearchConstants.SizingRoundsMax && !sized.Reaches; round++)
        {
            Design relieved = Relieved(sized);
            if (ReferenceEquals(relieved, sized.Design) || Fitted(relieved) is not { } next || !IsCloser(next, sized))
                break;
            sized = next;
        }
        return sized;
    }

    private Design Relieved(SizedDesign sized)
    {
        Design design = sized.Lacks.Aggregate(sized.Design, (changed, lack) => FlowLimits.Raised(changed, lack.Key, lack.Value));
        if (sized.Lacks.Keys.Any(FlowLimits.GainsByBuffers))
            design = FlowLimits.WithLargerBuffers(design, shortage.Tps);
        if (sized.Lacks.Where(lack => Shortage.IsOfNic(lack.Key)).Select(lack => lack.Value).ToList() is [_, ..] ofNics)
            design = WithFasterNics(design, ofNics.Max());
        if (sized.Lacks.TryGetValue(Resources.Gateway, out double use))
            design = Upgrade.Gateways(use)(design);
        return sized.Lacks.Keys.Any(lack => lack == Resources.Gateway || Shortage.IsOfCores(lack)) ? WithCores(design) : design;
    }

    /// <summary>Replaces the slowest NICs by the first class that is a factor faster, or else by the fastest.</summary>
    private Design WithFasterNics(Design design, double factor)
    {
        ExperimentDefinition e = design.Experiment;
        double wanted = factor * e.Deployment.Containers.Min(c => (e.Deployment.HostOf(c)?.Nic ?? e.Network.Nic).BytesPerSecond);
        Bandwidth next = space.Parts.Nics.FirstOrDefault(nic => nic.Bandwidth.BytesPerSecond >= wanted, space.Parts.Nics[^1]).Bandwidth;
        return Upgrade.Nics(nic => nic.BytesPerSecond >= next.BytesPerSecond ? nic : next)(design);
    }
}
