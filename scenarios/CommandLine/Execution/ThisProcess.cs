using System.Diagnostics;
using System.Reflection;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Execution;

/// <summary>Resource use of this process.</summary>
internal static class ThisProcess
{
    /// <summary>Whether this process was started as this program, and does not merely call it.</summary>
    public static bool IsProgram => ProgramName.IsOfUser || Assembly.GetEntryAssembly() == typeof(ThisProcess).Assembly;

    /// <summary>Peak physical memory so far, in bytes; null if the system does not report it.</summary>
    public static long? PeakMemory
    {
        get
        {
            using var process = Process.GetCurrentProcess();
            return process.PeakWorkingSet64 is > 0 and long peak ? peak : null;
        }
    }
}
