using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Threads;

/// <summary>The cores of a container as its network sees them, when each node handles its messages on one thread.</summary>
/// <param name="cores">The cores.</param>
/// <param name="loops">The loop of each node of the container.</param>
internal sealed class EventLoops(CorePool cores, IReadOnlyList<NodeLoop> loops) : ICorePool
{
    private readonly NodeLoop[] _loops = [.. loops];

    /// <inheritdoc/>
    /// <remarks>A loop takes messages of all classes in the order of their arrival.</remarks>
    public void Submit(CoreClass coreClass, int node, Duration cost, IKernelEvent completion, long argument = 0) =>
        _loops[node].Add(cost, completion, argument);

    /// <inheritdoc/>
    public void SubmitJob(int node, Duration cost, int parallelism, IKernelEvent completion, long argument = 0) =>
        cores.SubmitJob(node, cost, parallelism, completion, argument);
}
