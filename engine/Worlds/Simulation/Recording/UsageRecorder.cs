using Aurigraph.Measurement;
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
    private PartUsage? _partsAtStart;
    private PartUsage? _partsAtEnd;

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

    /// <summary>The utilisation of single threads, links and the gateway in the window.</summary>
    public IEnumerable<Bottleneck> Parts => _partsAtStart is null ? [] : (_partsAtEnd ?? new PartUsage(_world)).Since(_partsAtStart);

    /// <summary>The window ends now, before its planned end.</summary>
    public void OnWindowClosed() => Fire(1);

    /// <inheritdoc/>
    public void Fire(long argument)
    {
        if (_end is not null)
            return;
        _world.Profiler?.OnEdgeOfWindow();
        if (argument == 0)
            (_start, _partsAtStart) = (UsageSnapshot.Of(_world), new PartUsage(_world));
        else
            (_end, _partsAtEnd) = (UsageSnapshot.Of(_world), new PartUsage(_world));
    }
}
