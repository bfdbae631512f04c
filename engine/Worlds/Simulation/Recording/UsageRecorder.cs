using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.Time;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Recording;

/// <summary>Reads all usage counters at the start and at the end of the measurement window.</summary>
internal sealed class UsageRecorder : IKernelEvent
{
    private readonly SimulatedWorld _world;
    private UsageSnapshot? _start;
    private UsageSnapshot? _end;

    public UsageRecorder(SimulatedWorld world)
    {
        _world = world;
        world.Kernel.PostAt(world.Window.Start, this, 0);
        world.Kernel.PostAt(world.Window.End, this, 1);
    }

    /// <summary>The counters at the start of the window. If the window never began, the same as <see cref="End"/>.</summary>
    public UsageSnapshot Start => _start ?? End;

    /// <summary>The counters at the end of the window; the current ones if it has not ended.</summary>
    public UsageSnapshot End => _end ?? UsageSnapshot.Of(_world);

    /// <inheritdoc/>
    public void Fire(long argument)
    {
        if (argument == 0)
            _start = UsageSnapshot.Of(_world);
        else
            _end = UsageSnapshot.Of(_world);
    }
}
