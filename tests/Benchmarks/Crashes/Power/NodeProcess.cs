using System.Diagnostics;
using Aurigraph.Experiment;

namespace Aurigraph.Benchmarks.Crashes.Power;

/// <summary>One process of the program, whose calls on files are watched. Its input ends with this process, and that stops it.</summary>
internal sealed class NodeProcess : IDisposable
{
    private readonly Process _process;
    private readonly string _log;

    /// <summary>Starts a process.</summary>
    /// <param name="command">The program and its arguments.</param>
    /// <param name="data">The folder that has a subfolder for each node.</param>
    /// <param name="log">The file that gets its output.</param>
    /// <param name="trap">Sees its calls from the first; null for none.</param>
    public NodeProcess(IEnumerable<string> command, string data, string log, CallTrap? trap)
    {
        // The shell only redirects: exec keeps its process ID for the program.
        var start = new ProcessStartInfo("sh", ["-c", "exec \"$@\" >\"$0\" 2>&1", log, .. command])
        {
            RedirectStandardInput = true,
            UseShellExecute = false,
        };
        foreach ((string name, string value) in NodeVariables.All)
            start.Environment[name] = value;
        (_log, Calls) = (log, new CallWatch(data));
        Calls.Set(trap);
        _process = Calls.Start(() => Process.Start(start)!);
    }

    /// <summary>Its calls on files.</summary>
    public CallWatch Calls { get; }

    /// <summary>Its exit code; null while it runs.</summary>
    public int? ExitCode => _process.HasExited ? _process.ExitCode : null;

    /// <summary>The last line of its output that tells of an error or of damage; empty if there is none.</summary>
    public string LastError => File.ReadLines(_log).LastOrDefault(line => line.Contains("error", StringComparison.OrdinalIgnoreCase)
        || line.StartsWith("  damage", StringComparison.Ordinal)) ?? "";

    /// <summary>Waits until it has ended, and returns false if the time has passed first.</summary>
    public bool WaitForExit(TimeSpan time) => _process.WaitForExit(time);

    /// <summary>Tells it to stop in order.</summary>
    public void Stop() => _process.StandardInput.Close();

    /// <summary>Kills it, if it runs.</summary>
    public void Dispose()
    {
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }
}
