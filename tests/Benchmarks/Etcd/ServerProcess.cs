using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;

namespace Aurigraph.Benchmarks.Etcd;

/// <summary>A server in a process of its own, whose output goes to a file. Linux only.</summary>
internal sealed partial class ServerProcess : IDisposable
{
    private const string Sleeps = "voluntary_ctxt_switches:";

    private readonly Process _process;
    private readonly string _log;

    /// <summary>Starts a program.</summary>
    public ServerProcess(string program, IEnumerable<string> arguments, IReadOnlyDictionary<string, string> environment, string log)
    {
        // The shell only redirects: exec keeps its process ID for the server.
        var start = new ProcessStartInfo("sh", ["-c", "exec \"$@\" >\"$0\" 2>&1", log, program, .. arguments]);
        foreach ((string name, string value) in environment)
            start.Environment[name] = value;
        _process = Process.Start(start) ?? throw new InvalidOperationException($"{program} did not start.");
        _log = log;
    }

    /// <summary>Its process ID, for profilers.</summary>
    public int Id => _process.Id;

    /// <summary>Reads what it has used since its start.</summary>
    /// <exception cref="InvalidOperationException">It has ended.</exception>
    public Usage Read()
    {
        ThrowIfEnded();
        // Process.TotalProcessorTime counts in steps of 10 ms, too coarse for an idle server.
        int error = ClockOf(_process.Id, out int clock);
        if (error != 0 || ReadClock(clock, out TimeSpec time) != 0)
            throw new Win32Exception(error != 0 ? error : Marshal.GetLastPInvokeError());
        return new Usage((time.Seconds * 1e3) + (time.Nanoseconds / 1e6), Directory.GetDirectories($"/proc/{Id}/task").Sum(SleepsOf));
    }

    /// <summary>Fails with the name of its log if it has ended.</summary>
    public void ThrowIfEnded()
    {
        if (_process.HasExited)
            throw new InvalidOperationException($"A member exited with code {_process.ExitCode}; see {_log}.");
    }

    /// <summary>Kills it.</summary>
    public void Dispose()
    {
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }

    private static long SleepsOf(string thread)
    {
        try
        {
            string line = File.ReadLines(Path.Combine(thread, "status")).First(l => l.StartsWith(Sleeps, StringComparison.Ordinal));
            return long.Parse(line.AsSpan(Sleeps.Length), CultureInfo.InvariantCulture);
        }
        catch (IOException)
        {
            return 0; // The thread has just ended.
        }
    }

    [LibraryImport("libc", EntryPoint = "clock_getcpuclockid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int ClockOf(int process, out int clock);

    [LibraryImport("libc", EntryPoint = "clock_gettime", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int ReadClock(int clock, out TimeSpec time);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct TimeSpec(nint Seconds, nint Nanoseconds);
}
