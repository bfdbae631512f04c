using System.Diagnostics;
using Aurigraph.Testbed.Budgets;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Testbed.Systems;

/// <summary>What the testbed and calibration ask of the operating system beyond .NET. Each system has a class that overrides what it can
/// do. The defaults call nothing native and touch no file.</summary>
internal abstract class SystemCalls
{
    /// <summary>The system that this process runs on.</summary>
    public static SystemCalls Current { get; } =
        OperatingSystem.IsLinux() ? new LinuxCalls() : OperatingSystem.IsWindows() ? new WindowsCalls() : new MacCalls();

    /// <summary>Sentences that say how to get limits on cores and memory.</summary>
    public virtual string LimitsAdvice => "For limits, run on Linux.";

    /// <summary>Sentences that say what the native libraries need.</summary>
    public abstract string LibrariesAdvice { get; }

    /// <summary>Whether a process can be frozen.</summary>
    public virtual bool CanFreeze => false;

    /// <summary>Whether a file can be dropped from the page cache.</summary>
    public virtual bool CanUncache => false;

    /// <summary>The command of a POSIX shell that outlives this process; empty if there is none.</summary>
    public virtual IReadOnlyList<string> DetachedShell => [];

    /// <summary>CPU time of the calling thread in nanoseconds from an arbitrary start, or else elapsed time.</summary>
    public virtual long ThreadNanoseconds => (long)(Stopwatch.GetTimestamp() * (1e9 / Stopwatch.Frequency));

    /// <summary>The core that the calling thread runs on; 0 if the system does not tell.</summary>
    public virtual int CurrentCore => 0;

    /// <summary>The cores that the calling thread may run on; empty if the system does not tell.</summary>
    public virtual IReadOnlyList<int> AllowedCores() => [];

    /// <summary>Whether the system counts the bytes that each thread reads and writes.</summary>
    public virtual bool CountsBytesOfThreads => false;

    /// <summary>A folder with the counters of each thread of a process; none if the system has no such folders.</summary>
    /// <exception cref="IOException">The process has ended.</exception>
    public virtual string[] ThreadFolders(int processId) => [];

    /// <summary>Binds the calling thread to a core, and returns whether it is bound.</summary>
    public virtual bool BindToCore(int core) => false;

    /// <summary>Freezes a process, or lets it continue. Does nothing unless <see cref="CanFreeze"/>.</summary>
    public virtual void SetFrozen(int process, bool isFrozen)
    {
        // No process is ever frozen: scenarios with a pause are refused.
    }

    /// <summary>Whether a file can be read past the page cache. Only on Linux can a file system refuse that.</summary>
    public virtual bool ReadsDirectly(string file) => true;

    /// <summary>Finds what limits cores and memory.</summary>
    /// <exception cref="IOException">Nothing does.</exception>
    public virtual IControlGroups FindControlGroups() => throw new IOException("only Linux has control groups");

    /// <summary>Reads the counters of all processors; null if the system does not tell.</summary>
    public virtual ProcessorTicks? ReadTicks() => null;

    /// <summary>Reads how many files this process may have open; null if no limit is known.</summary>
    public virtual long? ReadOpenFilesLimit() => null;
}
