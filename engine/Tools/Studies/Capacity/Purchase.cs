using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Studies.Capacity.Questions;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Studies.Capacity;

/// <summary>More of one kind of hardware for all machines of a design.</summary>
/// <param name="Kind">The kind.</param>
/// <param name="Changes">The keys that state it.</param>
/// <param name="Scenario">The design with it.</param>
internal sealed record Purchase(StepKind Kind, IReadOnlyList<PlanChange> Changes, LoadedScenario Scenario)
{
    private static readonly double[] NicGbps = [1, 10, 25, 100];

    /// <summary>The purchases that give a valid scenario and change no fixed key.</summary>
    public static IEnumerable<Purchase> AllFor(LoadedScenario design, IReadOnlyList<string> fixedKeys)
    {
        (StepKind Kind, IEnumerable<string> Settings)[] offers =
        [
            (StepKind.Disks, QuestionWords.Disks(design, NamedDisk.All[^1])),
            (StepKind.Network, FasterNics(design.Experiment)),
            (StepKind.Cores, Doubled(design, "cores", host => host.Cores, container => container.Cores, cores => Invariant($"{cores}"))),
            (StepKind.Memory, Doubled(design, "memory", host => host.Memory.Bytes, container => container.Memory.Bytes,
                bytes => $"{new ByteCount((long)bytes)}")),
        ];
        foreach ((StepKind kind, IEnumerable<string> settings) in offers)
        {
            PlanChange[] changes = [.. settings.Select(text => text.Split('=', 2)).Select(set => new PlanChange(set[0], "", set[1]))];
            bool isFree = !changes.Any(change => fixedKeys.Any(key => PlanRules.Covers(key, change.Path)));
            if (changes.Length > 0 && isFree && DesignFile.Changed(design, changes) is { } bought)
                yield return new Purchase(kind, changes, bought);
        }
    }

    /// <summary>Gives each NIC the next usual speed.</summary>
    private static IEnumerable<string> FasterNics(ExperimentDefinition design) =>
        from nic in design.Deployment.Hosts.Index().Select(host => (Key: Invariant($"deployment.hosts[{host.Index}].nic"), host.Item.Nic))
            .Prepend((Key: "network.nic", Nic: design.Network.Nic))
        from gbps in NicGbps.Where(gbps => gbps * 1e9 > nic.Nic?.BitsPerSecond).Take(1)
        select Invariant($"{nic.Key}={gbps}Gbps");

    private static IEnumerable<string> Doubled(
        LoadedScenario design, string key, Func<Host, double> ofHost, Func<Container, double> ofContainer, Func<double, string> text)
    {
        Deployment deployment = design.Experiment.Deployment;
        foreach ((int index, Host host) in deployment.Hosts.Index())
            yield return Invariant($"deployment.hosts[{index}].{key}={text(2 * ofHost(host))}");
        int first = 0;
        foreach ((int entry, int count) in design.Reading.ContainerGroups.Index())
        {
            yield return Invariant($"deployment.containers[{entry}].{key}={text(2 * ofContainer(deployment.Containers[first]))}");
            first += count;
        }
    }
}
