using Aurigraph.Capacity.Hardware;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>What a design costs in a month of 730 hours, at its target day and night. Only its disks fill at the mean load.
/// </summary>
/// <param name="Currency">The code of the currency, such as EUR.</param>
/// <param name="Source">Where the prices come from, for readers.</param>
/// <param name="Horizon">The time of load for which its disks have room.</param>
/// <param name="Lines">The items. Machines come first, each followed by its disks.</param>
/// <param name="Unpriced">What the total leaves out, in words.</param>
public sealed record Bill(string Currency, string Source, Duration Horizon, IReadOnlyList<BillLine> Lines, IReadOnlyList<string> Unpriced)
{
    /// <summary>A twelfth of a year.</summary>
    public const double HoursPerMonth = 730;

    /// <summary>What was left out or assumed when the prices were read, one clause each.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The sum of all lines.</summary>
    public double Total => Math.Round(Lines.Sum(line => line.Price ?? 0), 2);

    /// <summary>The part of <see cref="Total"/> that is for the disks of archives.</summary>
    public double ArchivePrice => Math.Round(Lines.Where(line => line.Users.Any(DiskFootprint.Archives)).Sum(line => line.Price ?? 0), 2);

    /// <summary>The sum of the lines of a kind.</summary>
    public double PriceOf(BillKind kind) => Math.Round(Lines.Where(line => line.Kind == kind).Sum(line => line.Price ?? 0), 2);

    /// <summary>The <see cref="BillLine.Bytes"/> of the lines of a kind.</summary>
    public double BytesOf(BillKind kind) => Lines.Where(line => line.Kind == kind).Sum(line => line.Bytes);
}

/// <summary>One machine, its disks, or its traffic.</summary>
/// <param name="Kind">Which of these it is.</param>
/// <param name="Machine">The machine.</param>
/// <param name="Item">What to order.</param>
/// <param name="Price">Per month for the whole line, in whole cents; null if it is not priced.</param>
public sealed record BillLine(BillKind Kind, BilledMachine Machine, string Item, double? Price)
{
    /// <summary>How many of the item; at least 1.</summary>
    public int Count { get; init; } = 1;

    /// <summary>The size of the disks together, or the bytes that are sent in a month; 0 for a machine.</summary>
    public double Bytes { get; init; }

    /// <summary>What the disks hold at the horizon; 0 for other kinds.</summary>
    public double StoredBytes { get; init; }

    /// <summary>What they hold in addition while their nodes receive snapshots; 0 for other kinds.</summary>
    public double SnapshotBytes { get; init; }

    /// <summary>The containers that use the disks; empty for other kinds.</summary>
    public IReadOnlyList<Container> Users { get; init; } = [];

    /// <summary>The machine, if the line buys one from a list; else null.</summary>
    public MachineType? Type { get; init; }

    /// <summary>The disks, if the line buys them from a list; else null.</summary>
    public DiskOffer? Disk { get; init; }
}

/// <summary>The kinds of lines of a bill.</summary>
public enum BillKind
{
    /// <summary>A machine.</summary>
    Machine,

    /// <summary>Its disks.</summary>
    Storage,

    /// <summary>What it sends to other zones or regions.</summary>
    Traffic,
}
