using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.World;

/// <summary>Checks that the simulated hardware neither loses nor invents work, messages, disk operations or memory: whatever went into a
/// component is out, waiting, in service or dropped.</summary>
internal sealed class ConservationChecks
{
    private const int EventsPerComponent = 1_000;

    private readonly Kernel _kernel;
    private readonly (string Component, Action Check)[] _checks;
    private long _checkedAt;

    public ConservationChecks(SimulatedWorld world)
    {
        _kernel = world.Kernel;
        _checks =
        [
            .. world.Containers.Select(c => ($"cores of {c.Definition.Id}", (Action)c.Cores.CheckConservation)),
            .. world.Containers.Select(c => ($"memory of {c.Definition.Id}", (Action)c.Memory.CheckConservation)),
            .. world.Containers.Where(c => c.Definition.HasOwnDisk)
                .Select(c => ($"disk of {c.Definition.Id}", (Action)c.Disk.CheckConservation)),
            .. world.Hosts.Select(h => ($"memory of host {h.Definition.Id}", (Action)h.Memory.CheckConservation)),
            .. world.Hosts.Select(h => ($"disk of host {h.Definition.Id}", (Action)h.Disk.CheckConservation)),
            ("network", world.Network.CheckConservation),
        ];
    }

    /// <summary>Checks all components if so many events have fired since the last check that its cost is small beside theirs. The counters
    /// cover the whole run, so a later check still finds a loss.</summary>
    public void CheckIfDue()
    {
        if (_kernel.EventCount - _checkedAt >= (long)EventsPerComponent * _checks.Length)
            CheckAll();
    }

    /// <summary>Checks all components. Call this between two events of the kernel.</summary>
    /// <exception cref="InvariantException">A component lost or invented something. This is a bug in the program, not a result of the
    /// run.</exception>
    public void CheckAll()
    {
        _checkedAt = _kernel.EventCount;
        foreach ((string component, Action check) in _checks)
        {
            try
            {
                check();
            }
            catch (InvariantException broken)
            {
                throw new InvariantException($"Conservation is broken at {_kernel.Now} in {component}: {broken.Message}");
            }
        }
    }
}
