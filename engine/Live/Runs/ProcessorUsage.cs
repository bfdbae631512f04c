using Aurigraph.Units;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Live.Runs;

/// <summary>CPU use of the processes of a live run, as a number of cores.</summary>
public sealed class ProcessorUsage
{
    private readonly IReadOnlyDictionary<NodeId, UsageLog> _nodes;
    private readonly UsageLog? _driver;

    /// <summary>Wraps the samples of a run.</summary>
    /// <param name="nodes">What each node used.</param>
    /// <param name="driver">What the load driver used; null if it shares a process with the nodes.</param>
    /// <param name="idleCores">See <see cref="IdleCores"/>.</param>
    internal ProcessorUsage(IReadOnlyDictionary<NodeId, UsageLog> nodes, UsageLog? driver, double idleCores) =>
        (_nodes, _driver, IdleCores) = (nodes, driver, idleCores);

    /// <summary>Cores used by all nodes together in the last 1.5 s before the load.</summary>
    public double IdleCores { get; }

    /// <summary>Cores used by all nodes together. If they share a process with the load driver, it is included.</summary>
    /// <param name="from">Start of the span, measured from the start of the run.</param>
    /// <param name="until">End of the span, measured from the start of the run.</param>
    public double Nodes(Duration from, Duration until) => _nodes.Values.Sum(n => Cores(n, from, until));

    /// <summary>What one node used.</summary>
    /// <param name="node">A node that ran.</param>
    /// <param name="from">Start of the span, measured from the start of the run.</param>
    /// <param name="until">End of the span, measured from the start of the run.</param>
    public UsageSample Of(NodeId node, Duration from, Duration until) =>
        _nodes[node].Between(VirtualTime.Zero + from, VirtualTime.Zero + until);

    /// <summary>CPU time that a node used from the start of its process until the load began.</summary>
    /// <param name="node">A node that ran.</param>
    public Duration ToStart(NodeId node) => new(_nodes[node].StartCpu);

    /// <summary>Cores used by the load driver; 0 if it shares a process with the nodes.</summary>
    /// <param name="from">Start of the span, measured from the start of the run.</param>
    /// <param name="until">End of the span, measured from the start of the run.</param>
    public double Driver(Duration from, Duration until) => _driver is null ? 0 : Cores(_driver, from, until);

    private static double Cores(UsageLog log, Duration from, Duration until) =>
        log.Between(VirtualTime.Zero + from, VirtualTime.Zero + until).CpuNanoseconds / (double)(until - from).Nanoseconds;
}
