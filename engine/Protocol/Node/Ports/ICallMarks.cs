using Aurigraph.Node.Calls;

namespace Aurigraph.Node.Ports;

/// <summary>Keeps the running calls where they outlive the process. A stack overflow or the kernel can end a process without letting it
/// log anything. Different threads may use different lanes at once.</summary>
public interface ICallMarks
{
    /// <summary>The calls that were running when the node last ended.</summary>
    IReadOnlyList<RunningCall> Interrupted { get; }

    /// <summary>Records the call that a lane is about to execute, or the default for none. It may delay a call that keeps ending the
    /// process.</summary>
    void Mark(int lane, RunningCall call);
}
