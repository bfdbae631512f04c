using System.Diagnostics;
using Aurigraph.Testbed.Systems;

namespace Aurigraph.Testbed.Processes;

/// <summary>Freezes processes and lets them continue. A process that has ended gets no signal: another may have its number.</summary>
internal static class ProcessSignal
{
    /// <summary>Freezes a process (SIGSTOP). It keeps its memory and connections.</summary>
    public static void Freeze(Process process) => Send(process, isFrozen: true);

    /// <summary>Lets a frozen process continue (SIGCONT).</summary>
    public static void Continue(Process process) => Send(process, isFrozen: false);

    private static void Send(Process process, bool isFrozen)
    {
        if (!process.HasExited)
            SystemCalls.Current.SetFrozen(process.Id, isFrozen);
    }
}
