using Akka.Actor;
using Akka.Configuration;
using Aurigraph.Live.Threads;
using Aurigraph.Live.Time;

namespace Aurigraph.Live.Nodes;

/// <summary>Creates the actor system of a node: local, with its actors and timers on one <see cref="EventLoop"/>. Long work has its own
/// threads.</summary>
internal static class NodeActorSystem
{
    /// <summary>Settings for an actor system that logs nothing and runs on one loop.</summary>
    public static Config Settings { get; } = ConfigurationFactory.ParseString($$"""
        akka {
          loglevel = OFF
          stdout-loglevel = OFF
          loggers = []
          log-dead-letters = off
          log-dead-letters-during-shutdown = off
          coordinated-shutdown.run-by-clr-shutdown-hook = off
          coordinated-shutdown.exit-clr = off
          actor.default-dispatcher { type = Dispatcher, throughput = 20, executor = "{{typeof(LoopExecutor).AssemblyQualifiedName}}" }
          actor.internal-dispatcher { type = Dispatcher, executor = "{{typeof(LoopExecutor).AssemblyQualifiedName}}" }
          scheduler.implementation = "{{typeof(PreciseScheduler).AssemblyQualifiedName}}"
          scheduler.thread-name = actors
        }
        """);

    /// <summary>Creates an actor system.</summary>
    public static ActorSystem Create() => ActorSystem.Create("node", Settings);

    /// <summary>The loop of such a system.</summary>
    public static EventLoop LoopOf(ActorSystem system) => ((PreciseScheduler)system.Scheduler).Loop;
}
