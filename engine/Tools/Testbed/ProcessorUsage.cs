using Aurigraph.Testbed.Hosts;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Testbed;

/// <summary>CPU use of the processes of a live run, as a number of cores.</summary>
public sealed class ProcessorUsage
{
    private readonly IReadOnlyDictionary<NodeId, UsageLog> _nodes;
    private readonly IReadOnlyDictionary<string, UsageLog> _drivers;

    /// <summary>Wraps the samples of a run.</summary>
    /// <param name="nodes">What each node used.</param>
    /// <param name="drivers">What the load driver of each host used; none if it shares a process with the nodes.</param>
    /// <param name="idleCores">See <see cref="IdleCores"/>.</param>
    internal ProcessorUsage(IReadOnlyDictionary<NodeId, UsageLog> nodes, IReadOnlyDictionary<string, UsageLog> drivers, double idleCores) =>
        (_nodes, _drivers, IdleCores) = (nodes, drivers, idleCores);

    /// <summary>Cores used by all nodes together in the last 1.5 s before the load.</summary>
    public double IdleCores { get; }

    /// <summary>Cores used by all nodes together. If they share a process with the load driver, it is included.</summary>
    /// <param name="from">Start of the span, measured from the start of the run.</param>
    /// <param name="until">End of the span, measured from the start of the run.</param>
    public double Nodes(Duration from, Duration until) => _nodes.Values.Sum(n => Cores(n, from, until));

    /// <summary>The nodes that ran.</summary>
    internal IEnumerable<NodeId> Ids => _nodes.Keys;

    /// <summary>What one node used.</summary>
    /// <param name="node">A node that ran.</param>
    /// <param name="from">Start of the span, measured from the start of the run.</param>
    /// <param name="until">End of the span, measured from the start of the run.</param>
    public UsageSample Of(NodeId node, Duration from, Duration until) =>
        _nodes[node].Between(VirtualTime.Zero + from, VirtualTime.Zero + until);

    /// <summary>CPU time that a node used from the start of its process until the load began.</summary>
    /// <param name="node">A node that ran.</param>
    public Duration ToStart(NodeId node) => new(_nodes[node].StartCpu);

    /// <summary>Cores used by the load drivers; 0 if they share a process with the nodes.</summary>
    /// <param name="from">Start of the span, measured from the start of the run.</param>
    /// <param name="until">End of the span, measured from the start of the run.</param>
    public double Driver(Duration from, Duration until) => _drivers.Values.Sum(d => Cores(d, from, until));

    /// <summary>Cores used by the nodes and the load driver of one host.</summary>
    /// <param name="host">A host of the run.</param>
    /// <param name="from">Start of the span, measured from the start of the run.</param>
    /// <param name="until">End of the span, measured from the start of the run.</param>
    public double On(IRunHost host, Duration from, Duration until) =>
        host.Nodes.Select(n => _nodes.GetValueOrDefault(n)).Append(_drivers.GetValueOrDefault(host.Machine.Id ?? "")).OfType<UsageLog>()
            .Sum(log => Cores(log, from, until));

    private static double Cores(UsageLog log, Duration from, Duration until) =>
        log.Between(VirtualTime.Zero + from, VirtualTime.Zero + until).CpuNanoseconds / (double)(until - from).Nanoseconds;
}
