using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Reports.Planning;

/// <summary>Says what follows from the size of an order's archives. Each sentence is empty if there is nothing to say.</summary>
internal static class ArchiveWords
{
    private const double SecondsPerDay = 86_400;
    private const double SecondsPerMonth = Bill.HoursPerMonth * 3_600;

    /// <summary>Why the largest archive is on flash although the list has cheaper hard disks.</summary>
    public static string WhyNotSpinning(Bill bill, PlanRules rules)
    {
        IReadOnlyList<VolumeType> volumes = rules.Machines?.Volumes ?? [];
        if (Largest(bill) is not { Disk: { IsSpinning: false, Provisioned: not null } disk } line
            || volumes.FirstOrDefault(volume => volume.Name == disk.Name) is not { PricePerGiB: > 0 } bought
            || volumes.Where(volume => volume.IsSpinning).MinBy(volume => volume.PricePerGiB) is not { } hard
            || hard.PricePerGiB >= bought.PricePerGiB)
            return "";
        string why = line.Bytes > hard.AttachedBytesMax
            ? $"one machine can attach only about {NumberFormat.DiskSize(hard.AttachedBytesMax)} of them, and an archive needs "
                + NumberFormat.DiskSize(line.Bytes)
            : "no design with them was both fast enough and cheaper";
        string share = NumberFormat.Percent(hard.PricePerGiB / bought.PricePerGiB);
        return $"Hard disks ({hard.Name}) cost {share} as much for each byte, but {why}.";
    }

    /// <summary>The bill at the start, if the archives are on volumes that take more than two months to fill.</summary>
    public static string FirstMonth(Plan design)
    {
        double kept = KeptSeconds(design);
        double volumes = Archives(design.Bill).Where(line => line.Disk?.Provisioned is not null).Sum(line => line.Price ?? 0);
        if (volumes <= 0 || kept < 2 * SecondsPerMonth)
            return "";
        double first = design.Bill.Total - volumes + (volumes * SecondsPerMonth / kept);
        return $"If you start with small volumes and enlarge them, the first month costs about {NumberFormat.Count(first)} "
            + $"{design.Bill.Currency}, as long as they are fast enough.";
    }

    /// <summary>How long a lost archive takes to refill, if that is more than a day. It must take the new entries meanwhile.</summary>
    public static string Refill(Plan design)
    {
        if (Largest(design.Bill) is not { } line)
            return "";
        Container archive = line.Users.First(DiskFootprint.Archives);
        double nic = (line.Machine.Host?.Nic ?? design.Experiment.Network.Nic).BytesPerSecond;
        double disk = DiskModel.Of(design.Experiment.Costs, archive.Volume ?? line.Machine.Host?.Disk).Writes.BytesPerSecond;
        double speed = Math.Min(nic, disk), spare = speed - (design.Target.Tps * design.Experiment.TransactionBytes);
        return spare <= 0 || line.StoredBytes / spare < SecondsPerDay ? ""
            : $"Copying a full archive of {NumberFormat.DiskSize(line.StoredBytes)} to a new machine takes at least "
                + $"{NumberFormat.Span(line.StoredBytes / spare)} at {NumberFormat.ByteRate(speed)}.";
    }

    /// <summary>The time for which the disks of a bill have room, as a clause.</summary>
    public static string Room(Plan design) => Archives(design.Bill).Any() && KeptSeconds(design) < design.Bill.Horizon.Seconds
        ? $"archives keep {NumberFormat.Span(KeptSeconds(design))}" : $"for {NumberFormat.Span(design.Bill.Horizon.Seconds)}";

    private static double KeptSeconds(Plan design) =>
        Duration.Min(design.Experiment.Storage.Retention ?? design.Bill.Horizon, design.Bill.Horizon).Seconds;

    private static IEnumerable<BillLine> Archives(Bill bill) => bill.Lines.Where(line => line.Users.Any(DiskFootprint.Archives));

    private static BillLine? Largest(Bill bill) => Archives(bill).MaxBy(line => line.StoredBytes);
}
