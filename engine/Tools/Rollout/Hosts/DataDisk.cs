using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Hosts;

/// <summary>A disk of a host that holds data of nodes: the host's own, or the volume of one container.</summary>
/// <param name="Host">ID of the host.</param>
/// <param name="Path">Where it is mounted; null if systemd or Docker choose the folder, both under <see cref="SystemPath"/>.</param>
/// <param name="Size">What the scenario says that it holds; null if not stated.</param>
/// <param name="Containers">The containers that write to it; at least one.</param>
internal sealed record DataDisk(string Host, string? Path, ByteCount? Size, IReadOnlyList<Container> Containers)
{
    /// <summary>Where data is without a data path.</summary>
    public const string SystemPath = "/var/lib";

    /// <summary>Whether it is the volume of one container.</summary>
    public bool IsVolume => Containers[0].Volume is not null;

    /// <summary>Its name in a sentence.</summary>
    public string Title => IsVolume ? $"the volume of {Containers[0].Id}" : $"the disk of {Host}";

    /// <summary>The disks of a host, its own first.</summary>
    public static IEnumerable<DataDisk> Of(Deployment deployment, Host host)
    {
        ILookup<bool, Container> hasVolume = deployment.Containers.Where(c => c.Host == host.Id).ToLookup(c => c.Volume is not null);
        List<Container> sharing = [.. hasVolume[false]];
        if (sharing.Count > 0)
            yield return new DataDisk(host.Id, host.DataPath, host.Disk?.Size ?? SumOfParts(sharing), sharing);
        foreach (Container own in hasVolume[true])
            yield return new DataDisk(host.Id, own.DataPath ?? $"/mnt/{own.Id}", own.Volume!.Size, [own]);
    }

    private static ByteCount? SumOfParts(List<Container> containers) =>
        containers.Sum(c => (double)(c.DiskSize?.Bytes ?? 0)) is > 0 and double bytes
            ? new ByteCount((long)Math.Min(bytes, DiskFootprint.SizeMax.Bytes)) : null;
}
