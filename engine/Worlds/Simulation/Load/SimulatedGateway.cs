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
    private VirtualTime _freeAt;
    private Duration _booked;

    /// <summary>How long it has been busy.</summary>
    public Duration Busy => _booked - Duration.Max(Duration.Zero, _freeAt - kernel.Now);

    /// <summary>Queues work of some nanoseconds of CPU time.</summary>
    public void Pass(double nanoseconds, IKernelEvent completion)
    {
        Duration time = WorkMeter.Time(nanoseconds / cores);
        _booked += time;
        _freeAt = VirtualTime.Max(_freeAt, kernel.Now) + time;
        kernel.PostAt(_freeAt, completion);
    }
}
