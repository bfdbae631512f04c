using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Building;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Advice;

/// <summary>Warns of overcommitted hosts, and of quotas and pauses that stop a leader for about an election timeout.</summary>
internal static class HostAdvice
{
    /// <summary>Adds these warnings.</summary>
    public static void Give(ExperimentDefinition experiment, WarningList warnings)
    {
        foreach (Host host in experiment.Deployment.Hosts)
            Promises(experiment.Deployment, host, warnings);
        Quotas(experiment, warnings);
        Pauses(experiment, warnings);
    }

    private static void Promises(Deployment deployment, Host host, WarningList warnings)
    {
        List<Container> containers = [.. deployment.Containers.Where(c => c.Host == host.Id)];
        List<Reservation> reservations = [.. deployment.Infrastructure.Where(r => r.Host == host.Id)];
        warnings.When(containers.Count + reservations.Count == 0, "host.unused", $"Host {host.Id} has no containers.");
        double reserved = reservations.Sum(r => r.Cores);
        double limits = containers.Sum(c => c.Cores);
        double free = host.Cores - reserved;
        warnings.When(limits > free, "host.cores-over-commit",
            $"The containers of host {host.Id} may use {Text(limits)} cores in total, but only " +
            $"{Text(free)}{(reserved > 0 ? $" (of {host.Cores})" : "")} are available: " +
            $"under load each gets {Text(free / limits * 100)} % of its limit on average.");
        ByteCount room = host.Memory - new ByteCount(reservations.Sum(r => r.Memory.Bytes));
        ByteCount fixedMemory = new(containers.Sum(c => c.FixedMemory.Bytes));
        ByteCount memory = new(containers.Sum(c => c.Memory.Bytes));
        warnings.When(fixedMemory > room, "host.memory-does-not-fit",
            $"The containers of host {host.Id} use {Megabytes(fixedMemory)} before the first transaction, " +
            $"but only {Megabytes(room)} are available: some cannot start.");
        warnings.When(fixedMemory <= room && memory > room, "host.memory-over-commit",
            $"The memory limits of the containers of host {host.Id} add up to {Megabytes(memory)}, " +
            $"but only {Megabytes(room)} are available: the host may run out of memory before a container reaches its limit.");
    }

    /// <summary>Warns if quotas stop a leader for too long.</summary>
    private static void Quotas(ExperimentDefinition experiment, WarningList warnings)
    {
        Deployment deployment = experiment.Deployment;
        Duration timeout = experiment.Consensus.ElectionTimeoutMin;
        foreach (IGrouping<(string?, double), Container> same in deployment.Containers
            .Where(c => c.Role == NodeRole.Validator && c.HasQuota).GroupBy(c => (c.Host, c.Cores)))
        {
            Container container = same.First();
            int cores = deployment.CoresAtOnce(container);
            Duration stall = ValidatorDelays.StallOf(container, deployment);
            Duration silence = stall + experiment.Consensus.Heartbeat;
            string who = same.Count() == 1 ? container.Id : $"{container.Id} to {same.Last().Id}";
            warnings.When(silence >= timeout, "host.quota-stall-near-timeout",
                $"{who}: a container that uses {(cores == 1 ? "its core" : $"all {cores} cores")} under a quota of " +
                $"{Text(container.Cores)} stands still for {Milliseconds(stall)} in each {deployment.QuotaPeriod}. " +
                $"With a heartbeat of {experiment.Consensus.Heartbeat}, a leader may be silent for {Milliseconds(silence)}; " +
                $"election timeouts start at {timeout}.");
        }
    }

    private static void Pauses(ExperimentDefinition experiment, WarningList warnings)
    {
        if (experiment.Pauses is not { } pauses)
            return;
        Duration mean = pauses.Length.Mean;
        Duration timeout = experiment.Consensus.ElectionTimeoutMin;
        Duration silence = mean + experiment.Consensus.Heartbeat;
        warnings.When(mean >= timeout, "runtime.pause-exceeds-timeout",
            $"Pauses last {Milliseconds(mean)} on average and election timeouts start at {timeout}: a leader that pauses is replaced.");
        warnings.When(mean < timeout && silence >= timeout, "runtime.pause-near-timeout",
            $"Pauses last {Milliseconds(mean)} on average. With a heartbeat of {experiment.Consensus.Heartbeat}, " +
            $"a leader may be silent for {Milliseconds(silence)}; election timeouts start at {timeout}.");
    }

    private static string Text(double number) => number.ToString("0.#", CultureInfo.InvariantCulture);

    private static string Milliseconds(Duration time) => $"{Text(time.Milliseconds)}ms";

    private static string Megabytes(ByteCount size) => $"{(size.Bytes / 1e6).ToString("0.#", CultureInfo.InvariantCulture)}MB";
}
