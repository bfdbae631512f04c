using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>The cores of a container. Work is queued with a cost, and its completion fires when the cost has been paid. Work without a cost
/// never waits for a core.</summary>
public interface ICorePool
{
    /// <summary>Queues the processing of a message on one core.</summary>
    /// <param name="coreClass">Control or Handler.</param>
    /// <param name="node">Index of the charged node within the container, from 0.</param>
    /// <param name="cost">Time on one core at full speed.</param>
    /// <param name="completion">Fires when the cost has been paid.</param>
    /// <param name="argument">Passed to the completion.</param>
    void Submit(CoreClass coreClass, int node, Duration cost, IKernelEvent completion, long argument = 0);

    /// <summary>Queues a job that can run on several cores at once.</summary>
    /// <param name="node">Index of the charged node within the container, from 0.</param>
    /// <param name="cost">Total core time at full speed.</param>
    /// <param name="parallelism">The most cores that can work on the job at once; at least 1.</param>
    /// <param name="completion">Fires when the whole cost has been paid.</param>
    /// <param name="argument">Passed to the completion.</param>
    void SubmitJob(int node, Duration cost, int parallelism, IKernelEvent completion, long argument = 0);
}
