using Aurigraph.Runs;
using static System.FormattableString;

namespace Aurigraph.Studies.Capacity.Questions;

/// <summary>A usual kind of disk, with its figures as a scenario writes them.</summary>
internal sealed record NamedDisk(string Name, string Bandwidth, string ReadIops, string ReadLatency, string SyncLatency, int QueueDepth)
{
    /// <summary>From the slowest to the fastest. docs/guide/what-if.md says where the figures come from, and which are guesses.</summary>
    public static IReadOnlyList<NamedDisk> All { get; } =
    [
        new("cloud-volume", "125MiB/s", "3K/s", "1050us", "2ms", 32),
        new("sata-ssd", "500MB/s", "90K/s", "100us", "200us", 32),
        new("nvme", "2GB/s", "400K/s", "80us", "100us", 128),
    ];

    /// <summary>The overrides that make every disk of a scenario one of these. Sizes stay as they are.</summary>
    public IEnumerable<string> Settings(LoadedScenario scenario)
    {
        IEnumerable<string> hosts = from host in scenario.Experiment.Deployment.Hosts.Index()
                                    where host.Item.Disk is not null
                                    select Invariant($"deployment.hosts[{host.Index}].disk");
        IEnumerable<string> volumes = QuestionWords.Entries(scenario, container => container.Volume is not null)
            .Select(entry => $"{entry}.volume");
        return hosts.Concat(volumes).SelectMany(At).Concat(
        [
            $"costs.diskBandwidth={Bandwidth}", $"costs.diskReadBandwidth={Bandwidth}", $"costs.diskReadIops={ReadIops}",
            $"costs.diskReadLatency={ReadLatency}", $"costs.diskSyncLatency={SyncLatency}", Invariant($"costs.diskQueueDepth={QueueDepth}"),
        ]);
    }

    private string[] At(string disk) =>
    [
        $"{disk}.bandwidth={Bandwidth}", $"{disk}.readIops={ReadIops}", $"{disk}.readLatency={ReadLatency}",
        $"{disk}.syncLatency={SyncLatency}", Invariant($"{disk}.queueDepth={QueueDepth}"),
    ];
}
