using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Testbed.Hosts;

/// <summary>Compares the hosts of a scenario with the machines that stand for them.</summary>
public static class HostFit
{
    /// <summary>Errors for containers that a cluster cannot place. Without any hosts, all go to one worker.</summary>
    public static IEnumerable<string> Unplaced(Deployment deployment) =>
        deployment.Containers.Any(c => c.Host is not null) && deployment.Containers.FirstOrDefault(c => c.Host is null) is { } loose
            ? [$"deployment.containers: {loose.Id} has no `host`, so --cluster cannot place it; name one of `deployment.hosts`"] : [];

    /// <summary>Why a machine is too small for its containers, as a sentence; null if it is not. Containers may have more cores than a
    /// machine that is as large as the scenario says: they share them by design.</summary>
    internal static string? Shortage(ExperimentDefinition experiment, HostMachine machine, IReadOnlyList<Container> containers)
    {
        const string Force = "or add --force.";
        long memory = containers.Sum(c => c.Memory.Bytes);
        if (memory > machine.Memory)
            return $"Host {machine.Id} is smaller than its containers: they may use {NumberFormat.Bytes(memory)} of memory, and it has "
                + $"{NumberFormat.Bytes(machine.Memory)}. Move containers to other hosts, give them less `memory`, {Force}";
        if (experiment.Deployment.HostOf(containers[0]) is not { } stated)
            return null;
        double cores = Math.Min(stated.Cores, containers.Sum(c => c.Cores)) * experiment.Live.CoreShare / experiment.Live.Slowdown;
        return cores <= machine.Environment.Cores ? null
            : Invariant($"Host {machine.Id} is smaller than its containers: they need {cores:0.##} cores, and it has ")
                + $"{machine.Environment.Cores}. Correct its `cores`, run a scale model with --slowdown, lower `live.coreShare`, {Force}";
    }

    /// <summary>A warning for each machine that stands for several hosts.</summary>
    internal static IEnumerable<Warning> Shared(IEnumerable<HostMachine> machines) =>
        machines.GroupBy(m => m.Hardware).Where(m => m.Skip(1).Any()).Select(m => new Warning("live.hosts-share-machine",
            $"The hosts {string.Join(", ", m.Select(h => h.Id))} are one machine, and share its "
            + $"{Counted.Of(m.First().Environment.Cores, "core")}."));
}
