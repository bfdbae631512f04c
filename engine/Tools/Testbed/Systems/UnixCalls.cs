using System.Runtime.InteropServices;

namespace Aurigraph.Testbed.Systems;

/// <summary>What Linux and macOS share.</summary>
/// <param name="stopSignal">The number of SIGSTOP.</param>
/// <param name="continueSignal">The number of SIGCONT.</param>
internal abstract partial class UnixCalls(int stopSignal, int continueSignal) : SystemCalls
{
    private const string Shell = "/bin/sh";

    // In a session of its own, a process survives a signal to the whole process group of its parent.
    private const string NewSession = "/usr/bin/setsid";

    /// <inheritdoc/>
    public override bool CanFreeze => true;

    /// <inheritdoc/>
    public override IReadOnlyList<string> DetachedShell =>
        !File.Exists(Shell) ? [] : File.Exists(NewSession) ? [NewSession, Shell] : [Shell];

    /// <inheritdoc/>
    public override void SetFrozen(int process, bool isFrozen) =>
        _ = Kill(process, isFrozen ? stopSignal : continueSignal); // It fails only if the process has just ended.

    [LibraryImport("libc", EntryPoint = "kill")]
    private static partial int Kill(int process, int signal);
}
