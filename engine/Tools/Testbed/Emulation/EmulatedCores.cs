using System.Diagnostics;
using Aurigraph.Experiment;
using Aurigraph.Testbed.Budgets;

namespace Aurigraph.Testbed.Emulation;

/// <summary>Divides the cores of hosts, containers and single threads by the slowdown of a run, with quotas of the kernel. The work of an
/// idle process does not slow down, so it is measured and added to the quotas. Not thread-safe.</summary>
internal sealed class EmulatedCores(ExperimentDefinition experiment, ContainerBudgets budgets)
{
    /// <summary>The smallest quota is a millisecond in each second.</summary>
    public const int SlowdownMax = 1_000;

    private const int IdleSamples = 3;

    /// <summary>The slowest timer of an idle process fires once in this time.</summary>
    private static readonly TimeSpan IdleSample = TimeSpan.FromSeconds(1);

    private readonly Deployment _deployment = experiment.Deployment;
    private readonly double _slowdown = experiment.Live.Slowdown;
    private readonly Dictionary<string, double> _refunds = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ThreadGroups> _threads = new(StringComparer.Ordinal);

    /// <summary>The work of the compilers that no quota counts.</summary>
    public CompilerTime Compilers { get; } = new();

    /// <summary>The cores that each container got beyond its budget, for its idle work and its compilers.</summary>
    public IReadOnlyDictionary<string, double> Refunds => _deployment.Containers
        .ToDictionary(c => c.Id, c => _refunds.GetValueOrDefault(c.Id) + Compilers.CoresOf(c.Id), StringComparer.Ordinal);

    /// <summary>The budget of a host, in cores of this machine.</summary>
    public static double BudgetOf(ExperimentDefinition experiment, Host host) =>
        experiment.Deployment.UsableCores(host) * experiment.Live.CoreShare / experiment.Live.Slowdown;

    /// <summary>Measures the idle nodes. The quietest second counts, because too large a refund would raise the result.</summary>
    public async Task MeasureIdleAsync(CancellationToken cancellation)
    {
        for (int sample = 0; sample < IdleSamples && _slowdown > 1; sample++)
        {
            var before = NodeThread.Of(budgets.Processes).Where(t => !t.IsWorker && !t.IsCompiler)
                .ToDictionary(thread => thread, thread => thread.CpuNanoseconds);
            long began = Stopwatch.GetTimestamp();
            await Task.Delay(IdleSample, cancellation).ConfigureAwait(false);
            foreach (IGrouping<string, NodeThread> threads in before.Keys.GroupBy(thread => thread.Container, StringComparer.Ordinal))
            {
                double cores = (threads.Sum(t => t.CpuNanoseconds - before[t]) ?? 0) / Stopwatch.GetElapsedTime(began).TotalNanoseconds;
                _refunds[threads.Key] = Math.Min(cores * (1 - (1 / _slowdown)), _refunds.GetValueOrDefault(threads.Key, double.MaxValue));
            }
        }
    }

    /// <summary>Sets the quotas of containers and hosts.</summary>
    /// <param name="spared">Containers that get no quota for now. Their hosts get no quota either.</param>
    public void Impose(IReadOnlyCollection<Container> spared)
    {
        Host[] sparedHosts = [.. spared.Select(_deployment.HostOf).OfType<Host>()];
        // A container's quota may not exceed its host's quota, so hosts are freed first and limited last.
        foreach (Host host in sparedHosts)
            budgets.Hosts.GetValueOrDefault(host.Id)?.SetCores(ContainerBudgets.UnlimitedCores);
        foreach (Container container in spared)
            budgets.Containers.GetValueOrDefault(container.Id)?.SetCores(ContainerBudgets.UnlimitedCores);
        foreach (Container container in _deployment.Containers.Where(c => budgets.Containers.ContainsKey(c.Id) && !spared.Contains(c)))
        {
            double ofHost = _deployment.HostOf(container) is { } host ? BudgetOf(experiment, host) : double.MaxValue;
            double cores = Math.Min(experiment.Live.CoresOf(container, Environment.ProcessorCount), ofHost);
            budgets.Containers[container.Id].SetCores(cores + _refunds.GetValueOrDefault(container.Id));
            // In a container with one core or less, no thread can get more than a core.
            if (_slowdown > 1 && cores * _slowdown > 1.01 && budgets.Containers[container.Id].Threads is { } threads)
                _threads[container.Id] = threads;
        }
        foreach (Host host in _deployment.Hosts.Where(h => budgets.Hosts.ContainsKey(h.Id) && !sparedHosts.Contains(h)))
        {
            double refund = _deployment.Containers.Where(c => _deployment.HostOf(c) == host).Sum(c => _refunds.GetValueOrDefault(c.Id));
            budgets.Hosts[host.Id].SetCores(BudgetOf(experiment, host) + refund);
        }
    }

    /// <summary>Slows a new thread if it is a worker. A garbage collection runs on the thread that caused it, and so slows too.</summary>
    public void OnStarted(NodeThread thread)
    {
        // Slow motion covers only the first seconds of a process. Compiling ends after those, so it must not lower a steady rate.
        if (thread.IsCompiler && !experiment.StartsCold && budgets.Containers.GetValueOrDefault(thread.Container)?.Threads is { } own)
        {
            own.Release(thread.Id);
            Compilers.Add(thread);
            return;
        }
        if (!_threads.TryGetValue(thread.Container, out ThreadGroups? groups))
            return;
        if (thread.IsWorker)
            groups.Limit(thread.Id, 1 / _slowdown);
        else
            groups.Exempt(thread.Id);
    }

    /// <summary>Forgets a thread that has ended.</summary>
    public void OnEnded(NodeThread thread) => _threads.GetValueOrDefault(thread.Container)?.Forget(thread.Id);

    /// <summary>Lifts all quotas, so that the nodes stop quickly.</summary>
    public void Lift()
    {
        foreach (IControlGroup group in budgets.Hosts.Values.Concat(budgets.Containers.Values))
        {
            group.SetCores(ContainerBudgets.UnlimitedCores);
            group.Threads?.Lift();
        }
    }
}
