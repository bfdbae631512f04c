using Aurigraph.Units;

namespace Aurigraph.Simulation.Time;

/// <summary>A thread that does not own the virtual world enqueued something. The order of events would then depend on real
/// timing.</summary>
public sealed class ForeignThreadException : InvalidOperationException
{
    internal ForeignThreadException(int threadId, int ownerThreadId, object what, VirtualTime at)
        : base($"Thread {threadId} enqueued {Describe(what)} at {at}, but the virtual world belongs to thread {ownerThreadId}. "
            + "Inside it use Akka timers, await without ConfigureAwait(false), and PipeTo with useConfigureAwait: true; never Task.Run.")
    {
        ThreadId = threadId;
        OwnerThreadId = ownerThreadId;
        Enqueued = Describe(what);
    }

    /// <summary>Wraps the original exception so that it can be thrown on the owner's thread as well.</summary>
    internal ForeignThreadException(ForeignThreadException original)
        : base(original.Message, original)
    {
        ThreadId = original.ThreadId;
        OwnerThreadId = original.OwnerThreadId;
        Enqueued = original.Enqueued;
    }

    /// <summary>Managed ID of the thread that enqueued.</summary>
    public int ThreadId { get; }

    /// <summary>Managed ID of the thread that owns the virtual world.</summary>
    public int OwnerThreadId { get; }

    /// <summary>A description of what was enqueued.</summary>
    public string Enqueued { get; }

    private static string Describe(object what) => what is string text ? text : what.ToString() ?? what.GetType().Name;
}
