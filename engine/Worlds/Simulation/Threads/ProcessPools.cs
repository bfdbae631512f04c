using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;

namespace Aurigraph.Simulation.Threads;

/// <summary>The threads that the nodes of one process share.</summary>
/// <param name="cores">The cores of its container.</param>
/// <param name="compute">The number of threads for <see cref="Compute"/>, and for <see cref="Admission"/>; at least 1.</param>
/// <param name="store">Has the numbers of threads for flushing and merging.</param>
internal sealed class ProcessPools(CorePool cores, int compute, StoreModel store)
{
    /// <summary>They hash, apply, and check the signatures of bodies.</summary>
    public JobThreads Compute { get; } = new(cores, compute);

    /// <summary>They check the signatures of submissions.</summary>
    public JobThreads Admission { get; } = new(cores, compute);

    /// <summary>They serve HTTP and gRPC.</summary>
    public JobThreads Requests { get; } = new(cores, compute);

    /// <summary>They flush for all stores of the process.</summary>
    public JobThreads Flush { get; } = new(cores, store.FlushThreads);

    /// <summary>They merge for all of them.</summary>
    public JobThreads Merge { get; } = new(cores, store.MergeThreads);

    /// <summary>Drops the jobs of a node that has crashed. The cores must have dropped its work.</summary>
    public void Drop(int node)
    {
        Compute.Drop(node);
        Admission.Drop(node);
        Requests.Drop(node);
        Flush.Drop(node);
        Merge.Drop(node);
    }
}
