using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Load;

/// <summary>The gateway before the admitting nodes: one queue, served by all its cores together. Each <see cref="ClientPath"/> bounds its
/// part of the queue.</summary>
/// <param name="kernel">Provides time and events.</param>
/// <param name="cores">The cores that are reserved for it; above 0.</param>
internal sealed class SimulatedGateway(Kernel kernel, double cores)
{
    private readonly BookedTime _work = new();

    /// <summary>How long it has been busy.</summary>
    public Duration Busy => _work.DoneBy(kernel.Now);

    /// <summary>Queues work of some nanoseconds of CPU time.</summary>
    public void Pass(double nanoseconds, IKernelEvent completion)
    {
        _work.Book(kernel.Now, WorkMeter.Time(nanoseconds / cores));
        kernel.PostAt(_work.FreeAt, completion);
    }
}
