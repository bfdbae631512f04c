using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.World;

/// <summary>The clock of a node. It shows the kernel's time, unless a fault changes it. It never goes back.</summary>
/// <remarks>Not modelled: timers that the operating system keeps. They fire by the kernel's time, so a node whose clock is fast notices
/// that time has passed only when something wakes it.</remarks>
internal sealed class NodeClock(Kernel kernel) : IClock
{
    private readonly List<double> _rates = [];
    private VirtualTime _since;
    private VirtualTime _shown;

    /// <inheritdoc/>
    public VirtualTime Now => _rates.Count == 0 ? kernel.Now + _ahead : _shown + ((kernel.Now - _since) * Rate);

    /// <summary>How far the time of day of the node's machine is ahead; negative if it is behind.</summary>
    public Duration DateError { get; set; }

    private Duration _ahead;

    /// <summary>The speed under all faults together.</summary>
    private double Rate => _rates.Aggregate(1.0, (all, one) => all * one);

    /// <summary>A fault begins.</summary>
    /// <param name="jump">How far the clock jumps forward; not negative.</param>
    /// <param name="rate">Its speed during the fault; positive.</param>
    public void Begin(Duration jump, double rate)
    {
        Restart(jump);
        _rates.Add(rate);
    }

    /// <summary>A fault with this speed ends.</summary>
    public void End(double rate)
    {
        Restart(Duration.Zero);
        _rates.Remove(rate);
    }

    /// <summary>Goes on from the time shown now, so that the clock stays monotonic when its speed changes.</summary>
    private void Restart(Duration jump)
    {
        _shown = Now + jump;
        _since = kernel.Now;
        _ahead = _shown - _since;
    }
}
