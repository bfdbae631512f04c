using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Aurigraph.Testbed.Processes;

/// <summary>Freezes processes and lets them continue.</summary>
internal static partial class ProcessSignal
{
    /// <summary>Whether this system can freeze a process.</summary>
    public static bool IsSupported => OperatingSystem.IsLinux() || OperatingSystem.IsMacOS();

    private static int StopSignal => OperatingSystem.IsMacOS() ? 17 : 19;

    private static int ContinueSignal => OperatingSystem.IsMacOS() ? 19 : 18;

    /// <summary>Freezes a process (SIGSTOP). It keeps its memory and connections.</summary>
    public static void Freeze(Process process) => Send(process, StopSignal);

    /// <summary>Lets a frozen process continue (SIGCONT).</summary>
    public static void Continue(Process process) => Send(process, ContinueSignal);

    private static void Send(Process process, int signal)
    {
        if (!process.HasExited)
            _ = Kill(process.Id, signal); // It fails only if the process has just ended.
    }

    [LibraryImport("libc", EntryPoint = "kill")]
    private static partial int Kill(int process, int signal);
}
