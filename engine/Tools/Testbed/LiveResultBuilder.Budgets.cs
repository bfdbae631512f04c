using Aurigraph.Experiment;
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
        (Bottleneck Use, double Cores)[] hostCores = [.. EmulatedHosts(result.Containers)];
        // The traffic of a container includes what stays within its host, so only cores can prove that a budget was exceeded.
        Bottleneck busiest = BottleneckRule.Hardware([], result.Containers).Concat(Loops()).Concat(hostCores.Select(h => h.Use))
            .Select(use => use.Resource is "cpu" ? use : use with { Utilisation = Math.Min(1, use.Utilisation) })
            .MaxBy(use => use.Utilisation)!;
        HostState driver = host.State;
        return new VoidRun(result.Throughput.CommittedTps < LoadShares.Carried * result.Throughput.OfferedTps, busiest)
        {
            Slowdown = experiment.Live.Slowdown,
            HasQuotas = emulation.HasQuotas,
            CoreBudgets =
            [
                .. hostCores,
                .. Loops().Select(use => (use, 1 / experiment.Live.Slowdown)),
                .. experiment.Deployment.Containers.Zip(result.Containers,
                    (c, used) => (Bottleneck.At("cpu", ResourcePlace.OfContainer(c.Id), used.CpuUtilisation), CoresOf(c))),
            ],
            Thread = emulation.BusiestThread,
            MachineShare = CpuShare(host) + (facts.Speed?.StolenShare ?? 0),
            DiskShare = emulation.DiskOverrunSeconds / run.End.Seconds,
            UnsentShare = (double)driver.Unsent / Math.Max(1, driver.Unsent + driver.Submitted),
        };
    }

    /// <summary>The mean cores of the window that a container used for work which does not slow down; 0 without emulated
    /// hardware.</summary>
    private double CoresOutsideBudget(Container container)
    {
        if (facts.Emulation is not { } emulation || !emulation.UsedCores.TryGetValue(container.Id, out double within))
            return 0;
        double nanoseconds = container.Nodes
            .Sum(n => run.Usage.GetValueOrDefault(n)?.Between(_window.Start, _window.End).CpuNanoseconds ?? 0);
        return Math.Max(0, nanoseconds - (within * run.Window.Length.Nanoseconds)) / _window.Length.Nanoseconds;
    }

    /// <summary>The use of the cores of each emulated host, and its budget; none without emulated hardware.</summary>
    private IEnumerable<(Bottleneck Use, double Cores)> EmulatedHosts(IReadOnlyList<ContainerFigures> containers) =>
        from pair in experiment.Deployment.Containers.Zip(containers)
        where facts.Emulation is not null && pair.First.Host is not null
        group pair.Second.CpuUtilisation * CoresOf(pair.First) by experiment.Deployment.HostOf(pair.First)! into host
        let budget = EmulatedCores.BudgetOf(experiment, host.Key)
        select (Bottleneck.At("cpu", ResourcePlace.OfHost(host.Key.Id), host.Sum() / budget), budget);

    private static RunResult Warned(RunResult result, Warning? warning) =>
        warning is null ? result : result with { Warnings = [warning, .. result.Warnings] };
}
