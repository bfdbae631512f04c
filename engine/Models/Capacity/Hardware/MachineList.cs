using Aurigraph.Units;

namespace Aurigraph.Capacity.Hardware;

/// <summary>The machines and volumes of a seller. Prices are per month, in one currency.</summary>
/// <param name="Source">Where they come from, for readers.</param>
/// <param name="Currency">Its code, such as USD.</param>
/// <param name="Types">The machines; at least one.</param>
/// <param name="Volumes">The network disks that every machine can attach.</param>
public sealed record MachineList(string Source, string Currency, IReadOnlyList<MachineType> Types, IReadOnlyList<VolumeType> Volumes)
{
    /// <summary>The price of a gigabyte between zones; null if unknown.</summary>
    public double? BetweenZones { get; init; }

    /// <summary>The price of a gigabyte between regions; null if unknown.</summary>
    public double? BetweenRegions { get; init; }

    /// <summary>The most that one connection carries.</summary>
    public Bandwidth Connection { get; init; } = Bandwidth.Unlimited;

    /// <summary>The traits that the user asked for. Machines and disks with any other trait are not on the list.</summary>
    public IReadOnlyList<MachineTrait> Allowed { get; init; } = [];

    /// <summary>What was left out, assumed or borrowed when the list was read, one clause each.</summary>
    public IReadOnlyList<string> Remarks { get; init; } = [];
}
