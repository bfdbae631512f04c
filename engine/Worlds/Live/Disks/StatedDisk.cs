using Aurigraph.Experiment;

namespace Aurigraph.Live.Disks;

/// <summary>A disk of a scenario.</summary>
/// <param name="Owner">The host or container that has it.</param>
/// <param name="Speed">Its speed, without a slowdown.</param>
/// <param name="Containers">The containers that share it.</param>
internal sealed record StatedDisk(string Owner, DiskModel Speed, IReadOnlyList<Container> Containers)
{
    /// <summary>All disks that containers use, in the same order in every process.</summary>
    public static IEnumerable<StatedDisk> All(ExperimentDefinition experiment) => experiment.Deployment.Containers
        .GroupBy(c => c.HasOwnDisk ? (Owner: c.Id, Disk: c.Volume) : (Owner: $"host {c.Host}", experiment.Deployment.HostOf(c)!.Disk))
        .Select(sharing => new StatedDisk(sharing.Key.Owner, DiskModel.Of(experiment.Costs, sharing.Key.Disk), [.. sharing]));
}
