using Aurigraph.Measurement;
using Aurigraph.Testbed.Emulation;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Testbed;

/// <content>Compares what the nodes used with the budgets of their scenario.</content>
internal sealed partial class LiveResultBuilder
{
    private RunResult WithBudgets(RunResult result)
    {
        // The hosts of a cluster are the hardware of the design.
        if (hosts.All is not [LocalHost host])
            return result;
        if (facts.Emulation is not { } emulation)
        {
            var used = run.Usage.ToDictionary(node => node.Key, node => node.Value.Between(_window.Start, _window.End));
            return Warned(result, FasterDisks.Of(experiment, used, _window.Length, result.Delays?.LogWriteMs));
        }
        double cores = experiment.Deployment.Containers.Zip(result.Containers, (c, used) => used.CpuUtilisation * CoresOf(c)).Sum();
        return Warned(result, Validity(result, host, emulation).Warning) with
        {
            EmulatesHardware = true,
            Cpu = result.Cpu with { PerTransactionMs = CpuFigures.Of(cores, result.Throughput.CommittedTps).PerTransactionMs },
        };
    }

    private VoidRun Validity(RunResult result, LocalHost host, EmulationFacts emulation)
    {
        // The traffic of a container includes what stays within its host, so only cores can prove that a budget was exceeded.
        Bottleneck busiest = BottleneckRule.Hardware([], result.Containers).Concat(Loops()).Concat(EmulatedHosts(result.Containers))
            .Select(use => use.Resource is "cpu" ? use : use with { Utilisation = Math.Min(1, use.Utilisation) })
            .MaxBy(use => use.Utilisation)!;
        HostState driver = host.State;
        return new VoidRun(result.Throughput.CommittedTps < LoadShares.Carried * result.Throughput.OfferedTps, busiest)
        {
            MachineShare = CpuShare(host) + (facts.Speed?.StolenShare ?? 0),
            DiskShare = emulation.DiskOverrunSeconds / run.End.Seconds,
            UnsentShare = (double)driver.Unsent / Math.Max(1, driver.Unsent + driver.Submitted),
        };
    }

    /// <summary>The use of the cores of each emulated host; none without emulated hardware.</summary>
    private IEnumerable<Bottleneck> EmulatedHosts(IReadOnlyList<ContainerFigures> containers) =>
        from pair in experiment.Deployment.Containers.Zip(containers)
        where facts.Emulation is not null && pair.First.Host is not null
        group pair.Second.CpuUtilisation * CoresOf(pair.First) by experiment.Deployment.HostOf(pair.First)! into host
        select Bottleneck.At("cpu", ResourcePlace.OfHost(host.Key.Id), host.Sum() / EmulatedCores.BudgetOf(experiment, host.Key));

    private static RunResult Warned(RunResult result, Warning? warning) =>
        warning is null ? result : result with { Warnings = [warning, .. result.Warnings] };
}
