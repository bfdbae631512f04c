using Aurigraph.Units;

namespace Aurigraph.Capacity.Hardware;

/// <summary>A machine that is for sale.</summary>
/// <param name="Name">The name by which it is ordered.</param>
/// <param name="Threads">Hardware threads, from 1 to 1,024.</param>
/// <param name="MemoryBytes">Its memory.</param>
/// <param name="Nic">Bytes per second that its NIC sustains in each direction.</param>
/// <param name="Price">Per month, with its local disks.</param>
public sealed record MachineType(string Name, int Threads, double MemoryBytes, Rated Nic, double Price)
{
    /// <summary>Guess: the system and its page cache need this share of the memory.</summary>
    private const double SystemShare = 0.15;

    /// <summary>The most that a scenario may state.</summary>
    private const double MemoryBytesMax = 1e12;

    /// <summary>Whether two threads share a core; then their number is even.</summary>
    public bool HasSiblings { get; init; }

    /// <summary>Its figures as they were read from the list, in words. Guesses are marked.</summary>
    public string Figures { get; init; } = "";

    /// <summary>Its own disks, used as one; null if it has none.</summary>
    public DiskOffer? Local { get; init; }

    /// <summary>Bytes per second that it sustains to all its volumes. The guess is what the example list has for each thread.</summary>
    public Rated VolumeBandwidth { get; init; } = Rated.Guess(39e6 * Threads);

    /// <summary>Operations per second to all its volumes, with such a guess.</summary>
    public Rated VolumeIops { get; init; } = Rated.Guess(1_250.0 * Threads);

    /// <summary>The speed of a thread while all are busy, relative to a core.</summary>
    public Rated Yield => HasSiblings ? new Rated(0.6, 0.55, 0.7, IsGuess: true) : Rated.Exact(1);

    /// <summary>The memory that containers and services may have, in whole megabytes.</summary>
    internal ByteCount UsableMemory => new((long)(Math.Min(MemoryBytesMax, MemoryBytes * (1 - SystemShare)) / 1e6) * 1_000_000);

    /// <summary>Leaves out each machine for which a cheaper one has as much of everything. The others keep their order.</summary>
    public static IReadOnlyList<MachineType> WorthBuying(IReadOnlyList<MachineType> types)
    {
        // Whatever beats a machine is kept or beaten itself, so the kept ones are the only rivals.
        List<MachineType> kept = [];
        foreach (MachineType type in types.OrderBy(type => type.Price))
        {
            if (!kept.Exists(other => other.Price < type.Price && other.IsAtLeast(type)))
                kept.Add(type);
        }
        return [.. types.Where(new HashSet<MachineType>(kept, ReferenceEqualityComparer.Instance).Contains)];
    }

    private bool IsAtLeast(MachineType other) => Threads >= other.Threads && MemoryBytes >= other.MemoryBytes
        && Yield.Value >= other.Yield.Value && Nic.Low >= other.Nic.Low && Nic.Value >= other.Nic.Value
        && VolumeBandwidth.Value >= other.VolumeBandwidth.Value && VolumeIops.Value >= other.VolumeIops.Value
        && (other.Local is not { } theirs || (Local is { } own && own.IsAtLeast(theirs)));
}

/// <summary>The disks of one machine, used as one.</summary>
/// <param name="Name">Their type.</param>
/// <param name="Count">Their number; at least 1.</param>
/// <param name="Bytes">Their size together.</param>
/// <param name="Speed">Their speed together.</param>
/// <param name="Price">Per month, for all.</param>
public sealed record DiskOffer(string Name, int Count, double Bytes, DiskSpeed Speed, double Price)
{
    /// <summary>What to order for each volume; null for local disks.</summary>
    public string? Provisioned { get; init; }

    /// <summary>Whether they are hard disks, be they local or volumes.</summary>
    public bool IsSpinning { get; init; }

    /// <summary>Whether they lose their data when the machine stops, as the instance store of a cloud does.</summary>
    public bool IsErasedByStop { get; init; }

    /// <summary>Whether they can take the place of other disks in every respect.</summary>
    internal bool IsAtLeast(DiskOffer other) => Bytes >= other.Bytes && Speed.IsAtLeast(other.Speed)
        && (!IsSpinning || other.IsSpinning) && (!IsErasedByStop || other.IsErasedByStop);
}

/// <summary>A machine with its disks.</summary>
/// <param name="Type">The machine.</param>
/// <param name="Disk">The disks, no faster than the machine lets them be.</param>
public sealed record MachineOffer(MachineType Type, DiskOffer Disk)
{
    /// <summary>Per month.</summary>
    public double Price => Type.Price + Disk.Price;
}
