using Akka.Configuration;
using Akka.Dispatch;

namespace Aurigraph.Simulation.Actors;

/// <summary>Creates the <see cref="VirtualDispatcher"/> from configuration and binds Akka's scheduler to the kernel.</summary>
public sealed class VirtualDispatcherConfigurator : MessageDispatcherConfigurator
{
    private readonly VirtualDispatcher _dispatcher;

    /// <summary>Called by Akka through reflection.</summary>
    public VirtualDispatcherConfigurator(Config config, IDispatcherPrerequisites prerequisites)
        : base(config, prerequisites)
    {
        var world = VirtualWorldSetup.Of(prerequisites.Settings);
        ((VirtualScheduler)prerequisites.Scheduler).Bind(world.Kernel);
        _dispatcher = new VirtualDispatcher(this, world.Kernel, config.GetString("id", "virtual"));
    }

    /// <inheritdoc/>
    public override MessageDispatcher Dispatcher() => _dispatcher;
}
