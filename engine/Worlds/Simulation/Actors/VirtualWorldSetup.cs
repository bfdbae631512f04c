using Akka.Actor.Setup;
using Akka.Util;
using Aurigraph.Simulation.Time;

namespace Aurigraph.Simulation.Actors;

/// <summary>Passes the kernel and the trace of a run to the parts that Akka creates by reflection. This avoids a registry shared between
/// runs.</summary>
internal sealed class VirtualWorldSetup : Setup
{
    public VirtualWorldSetup(Kernel kernel, Trace? trace)
    {
        Kernel = kernel;
        Trace = trace;
    }

    public Kernel Kernel { get; }

    /// <summary>The run's trace; null when there is none.</summary>
    public Trace? Trace { get; }

    /// <summary>Reads the setup from an actor system's settings.</summary>
    /// <exception cref="InvalidOperationException">The system was not created by <see cref="VirtualActorSystem"/>.</exception>
    public static VirtualWorldSetup Of(Akka.Actor.Settings settings)
    {
        Option<VirtualWorldSetup> setup = settings.Setup.Get<VirtualWorldSetup>();
        return setup.HasValue
            ? setup.Value
            : throw new InvalidOperationException($"The actor system {settings.System.Name} has no kernel: " +
                $"create it with {nameof(VirtualActorSystem)}.{nameof(VirtualActorSystem.Create)}.");
    }
}
