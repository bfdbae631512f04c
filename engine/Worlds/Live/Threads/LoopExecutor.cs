using Akka.Configuration;
using Akka.Dispatch;
using Aurigraph.Live.Time;

namespace Aurigraph.Live.Threads;

/// <summary>Runs all actors of a dispatcher on the loop of the system's <see cref="PreciseScheduler"/>. The configuration of the actor
/// system selects it. Akka's own dedicated threads spin for a while before they sleep, which takes CPU time from other nodes.</summary>
public sealed class LoopExecutor : ExecutorServiceConfigurator
{
    /// <summary>Called by Akka.</summary>
    public LoopExecutor(Config config, IDispatcherPrerequisites prerequisites)
        : base(config, prerequisites)
    {
    }

    /// <inheritdoc/>
    public override ExecutorService Produce(string id) => new Executor(id, ((PreciseScheduler)Prerequisites.Scheduler).Loop);

    private sealed class Executor(string id, EventLoop loop) : ExecutorService(id)
    {
        public override void Execute(IRunnable run) => loop.Post(run);

        /// <summary>Does nothing: the loop ends with the scheduler.</summary>
        public override void Shutdown()
        {
        }
    }
}
