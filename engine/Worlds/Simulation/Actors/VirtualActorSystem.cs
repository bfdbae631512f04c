using System.Runtime.CompilerServices;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Event;
using Aurigraph.Simulation.Time;

namespace Aurigraph.Simulation.Actors;

/// <summary>An Akka actor system whose timers, mailboxes, dispatchers and continuations run as events of a <see cref="Kernel"/>. It starts
/// no threads and shares no state, so several systems can run side by side, each on its own thread.</summary>
public sealed class VirtualActorSystem : IDisposable
{
    private readonly EventStreamWatch _watch;
    private bool _disposed;

    private VirtualActorSystem(Kernel kernel, Trace? trace, ActorSystem system)
    {
        Kernel = kernel;
        Trace = trace;
        System = system;
        _watch = new EventStreamWatch((ExtendedActorSystem)system);
    }

    /// <summary>The Akka actor system.</summary>
    public ActorSystem System { get; }

    /// <summary>The kernel that runs the system.</summary>
    public Kernel Kernel { get; }

    /// <summary>The trace that records deliveries; null when there is none.</summary>
    public Trace? Trace { get; }

    /// <summary>Messages so far whose receiver did not exist.</summary>
    public long DeadLetterCount => _watch.DeadLetterCount;

    /// <summary>The first dead letter: message type, sender and receiver; null when there was none.</summary>
    public string? FirstDeadLetter => _watch.FirstDeadLetter;

    /// <summary>Messages so far that their receiver did not handle.</summary>
    public long UnhandledCount => _watch.UnhandledCount;

    /// <summary>Errors reported so far, such as exceptions in actors and failed sends.</summary>
    public long ErrorCount => _watch.ErrorCount;

    /// <summary>The first error; null when there was none.</summary>
    public Error? FirstError => _watch.FirstError;

    /// <summary>Creates a system on a kernel. Call it on the thread that owns the kernel.</summary>
    /// <param name="kernel">The kernel that runs the system.</param>
    /// <param name="trace">Records the deliveries; null for no trace.</param>
    /// <param name="name">The system's name, which is part of every actor address.</param>
    /// <param name="configuration">Akka settings that override those of the virtual world; may be null.</param>
    public static VirtualActorSystem Create(Kernel kernel, Trace? trace = null, string name = "aurigraph", Config? configuration = null)
    {
        kernel.RequireOwner($"the actor system {name}");
        Config config = configuration is null ? VirtualConfiguration.Config : configuration.WithFallback(VirtualConfiguration.Config);
        var setup = ActorSystemSetup.Create(BootstrapSetup.Create().WithConfig(config), new VirtualWorldSetup(kernel, trace));
        // Created inside the kernel: Akka continues tasks on the task scheduler that is current at this point.
        return kernel.Inside(() => new VirtualActorSystem(kernel, trace, ActorSystem.Create(name, setup)));
    }

    /// <summary>Stops an actor and all below it before any of them handles another message. <see cref="ActorSystem.Stop"/> passes the order
    /// down one level at a time, and the actors work on meanwhile.</summary>
    internal static void Halt(IActorRef actor)
    {
        var halted = (ActorRefWithCell)actor;
        foreach (IActorRef child in halted.Children)
            Halt(child);
        halted.Stop();
    }

    /// <summary>The objects of an actor and of all below it.</summary>
    internal static IEnumerable<ActorBase> InstancesOf(IActorRef actor)
    {
        var parent = (ActorRefWithCell)actor;
        ActorBase?[] own = [parent.Underlying is ActorCell cell ? InstanceIn(cell) : null];
        return own.OfType<ActorBase>().Concat(parent.Children.SelectMany(InstancesOf));
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_Actor")]
    private static extern ActorBase? InstanceIn(ActorCell cell);

    /// <summary>The exception with which an actor is failing now does not count as an error.</summary>
    internal void Expect(Exception failure) => _watch.Expected = failure;

    /// <summary>Throws if an actor has reported an error.</summary>
    /// <exception cref="ActorFailedException">An actor threw. The message describes the first error.</exception>
    public void ThrowIfFailed()
    {
        if (FirstError is { } error)
            throw new ActorFailedException(error, ErrorCount);
    }

    /// <summary>Stops all actors and fires the events that are due now. The clock does not advance.</summary>
    /// <returns>True when the system has terminated; false when an actor needs more time to stop.</returns>
    public bool Terminate()
    {
        Task terminated = Kernel.Inside(System.Terminate);
        Kernel.RunUntil(Kernel.Now);
        return terminated.IsCompleted;
    }

    /// <summary>Terminates the system. While the kernel is running or after it has failed, this does nothing; the system holds no threads
    /// or handles.</summary>
    public void Dispose()
    {
        if (_disposed || Kernel.IsRunning || Kernel.HasFailed)
            return;
        _disposed = true;
        Terminate();
    }
}
