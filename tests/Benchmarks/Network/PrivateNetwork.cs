using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Aurigraph.Benchmarks.Network;

/// <summary>A new network namespace without a name and without a way out. Only the thread that enters it is inside, with the sockets,
/// threads and programs that it creates. The kernel removes it, with its devices and firewall rules, when they are all gone.</summary>
internal sealed partial class PrivateNetwork
{
    private const int NewNetworkNamespace = 0x4000_0000;

    private readonly int _thread = Environment.CurrentManagedThreadId;

    private PrivateNetwork()
    {
    }

    /// <summary>Moves the calling thread into a new namespace.</summary>
    /// <exception cref="Win32Exception">This user or kernel cannot do it.</exception>
    public static PrivateNetwork Enter() =>
        Unshare(NewNetworkNamespace) == 0 ? new PrivateNetwork() : throw new Win32Exception(Marshal.GetLastPInvokeError());

    /// <summary>Runs a program in the namespace.</summary>
    /// <exception cref="IOException">The program failed.</exception>
    /// <exception cref="Win32Exception">It is not installed.</exception>
    public void Run(string program, string arguments)
    {
        if (Environment.CurrentManagedThreadId != _thread)
            throw new InvalidOperationException($"On this thread, `{program}` would change the network of the machine.");
        using Process process = Process.Start(program, arguments);
        process.WaitForExit();
        if (process.ExitCode != 0)
            throw new IOException($"`{program} {arguments}` ended with exit code {process.ExitCode}.");
    }

    [LibraryImport("libc", EntryPoint = "unshare", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Unshare(int flags);
}
