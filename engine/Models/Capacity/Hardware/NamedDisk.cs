using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Hardware;

/// <summary>A usual kind of disk.</summary>
/// <param name="Name">Its name on the command line.</param>
/// <param name="Words">Its name in a sentence, in the plural.</param>
/// <param name="Model">Its figures.</param>
public sealed record NamedDisk(string Name, string Words, DiskModel Model)
{
    /// <summary>From the slowest to the fastest. docs/reference/capacity.md says where the figures come from, and which are
    /// guesses.</summary>
    public static IReadOnlyList<NamedDisk> All { get; } =
    [
        Of("cloud-volume", "cloud volumes", 125 << 20, 3_000, 32, readMicroseconds: 1_050, syncMicroseconds: 2_000),
        Of("sata-ssd", "SATA SSDs", 500e6, 90_000, 32, readMicroseconds: 100, syncMicroseconds: 200),
        Of("nvme", "NVMe disks", 2e9, 400_000, 128, readMicroseconds: 80, syncMicroseconds: 100),
    ];

    /// <summary>Whether a disk has its bandwidth and its rate of reads.</summary>
    public bool Resembles(DiskModel disk) => (disk.Writes, disk.ReadIops) == (Model.Writes, Model.ReadIops);

    private static NamedDisk Of(
        string name, string words, double bytesPerSecond, double reads, int depth, long readMicroseconds, long syncMicroseconds) =>
        new(name, words, new DiskModel(new Bandwidth(bytesPerSecond), new Bandwidth(bytesPerSecond), reads, depth,
            new Duration(1_000 * readMicroseconds), new Duration(1_000 * syncMicroseconds)));
}
