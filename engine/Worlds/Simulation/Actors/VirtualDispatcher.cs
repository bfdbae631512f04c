using Akka.Dispatch;
using Aurigraph.Simulation.Time;

namespace Aurigraph.Simulation.Actors;

/// <summary>Runs mailboxes as kernel events at the current time. Running a handler takes no virtual time: CPU time is charged before a
/// message reaches the actor, when a message leaves the node, and for compute jobs.</summary>
public sealed class VirtualDispatcher : MessageDispatcher
{
    private readonly Kernel _kernel;

    internal VirtualDispatcher(MessageDispatcherConfigurator configurator, Kernel kernel, string id)
        : base(configurator)
    {
        _kernel = kernel;
        Id = id;
        Throughput = 1;
        ShutdownTimeout = TimeSpan.FromSeconds(1);
    }

    /// <inheritdoc/>
    protected override void ExecuteTask(IRunnable run)
    {
        if (run is Mailbox mailbox && mailbox.MessageQueue is VirtualMessageQueue queue)
            queue.Schedule(mailbox);
        else
            _kernel.Post(new RunnableEvent(run));
    }

    /// <inheritdoc/>
    protected override void Shutdown()
    {
        // Nothing to release: the kernel runs on its caller's thread.
    }

    private sealed class RunnableEvent : IKernelEvent
    {
        private readonly IRunnable _run;

        public RunnableEvent(IRunnable run) => _run = run;

        public void Fire(long argument) => _run.Run();
    }
}
