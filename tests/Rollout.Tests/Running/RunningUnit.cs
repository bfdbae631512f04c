using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Rollout.Tests.Running;

/// <summary>Runs the command of a systemd unit with its variables and credentials, as systemd would, but without its limits.</summary>
internal sealed class RunningUnit : IAsyncDisposable
{
    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(3);

    private readonly ConcurrentQueue<string?> _said = new();
    private readonly Process _process;
    private readonly string _signal;

    private RunningUnit(ProcessStartInfo start, string signal)
    {
        _signal = signal;
        _process = Process.Start(start)!;
        _process.OutputDataReceived += (_, line) => _said.Enqueue(line.Data);
        _process.ErrorDataReceived += (_, line) => _said.Enqueue(line.Data);
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    public int Id => _process.Id;

    /// <summary>Everything that it has logged.</summary>
    public string Said => string.Join('\n', _said);

    /// <summary>A loopback address that no other test has, so that the ports of the rollout are free on it.</summary>
    public static string NewAddress()
    {
        int unique = FreePorts.Find(1)!.Value; // No other process gets this number or the next one.
        return $"127.1.{unique / 256}.{(unique % 256) + 1}";
    }

    /// <summary>Starts a unit of <see cref="WithServers"/>. Its data stays in the folder of its host.</summary>
    /// <param name="written">The rollout.</param>
    /// <param name="host">The host of the unit.</param>
    /// <param name="name">The server.</param>
    /// <param name="before">A Bash command that runs first, in the same process.</param>
    public static async Task<RunningUnit> StartAsync(WrittenRollout written, string host, string name, string before = ":")
    {
        string folder = written[$"hosts/{host}"], credentials = $"{folder}/credentials", state = $"{folder}/state";
        Directory.CreateDirectory(credentials);
        Directory.CreateDirectory(state);
        ILookup<string, string> unit = (await File.ReadAllLinesAsync($"{folder}/systemd/aurigraph-full-{name}.service"))
            .Select(l => l.Replace($"/etc/aurigraph/full/{host}", folder, StringComparison.Ordinal).Split('=', 2))
            .ToLookup(l => l[0], l => l[^1], StringComparer.Ordinal);
        foreach (string[] credential in unit["LoadCredential"].Select(c => c.Split(':')))
            File.Copy(credential[1], $"{credentials}/{credential[0]}", overwrite: true);
        string[] command = unit["ExecStart"].Single().Replace("${CREDENTIALS_DIRECTORY}", credentials, StringComparison.Ordinal)
            .Replace("${STATE_DIRECTORY}", state, StringComparison.Ordinal).Split(' ');
        var start = new ProcessStartInfo("bash", ["-c", before + "; exec \"$@\"", "unit", .. command])
        {
            WorkingDirectory = folder, UseShellExecute = false, RedirectStandardOutput = true, RedirectStandardError = true,
            Environment = { ["LC_ALL"] = "C" },
        };
        foreach (string[] variable in unit["Environment"].Select(v => v.Split('=', 2)))
            start.Environment[variable[0]] = variable[1];
        // PostgreSQL refuses to run as root. The others may be installed where only root can read them.
        if (name == "postgres" && Environment.IsPrivilegedProcess)
        {
            await written.PassesAsync("chown", "-R", "nobody", ".");
            start.UserName = "nobody";
        }
        return new RunningUnit(start, unit["KillSignal"].SingleOrDefault("SIGTERM")[3..]);
    }

    /// <summary>Waits until it has logged a text.</summary>
    public Task UntilItSaysAsync(string text) => UntilAsync(() => Task.FromResult(Said.Contains(text, StringComparison.Ordinal)));

    /// <summary>Waits until a port accepts connections.</summary>
    public Task UntilItListensAsync(IPEndPoint at) => UntilAsync(async () =>
    {
        using var client = new TcpClient();
        try
        {
            await client.ConnectAsync(at);
            return true;
        }
        catch (SocketException failure) when (failure.SocketErrorCode == SocketError.ConnectionRefused)
        {
            return false;
        }
    });

    public async ValueTask DisposeAsync()
    {
        try
        {
            if (!_process.HasExited)
                await Tool.RunAsync("bash", ".", "-c", $"kill -s {_signal} {Id}");
            await _process.WaitForExitAsync().WaitAsync(Deadline);
        }
        finally
        {
            _process.Kill(entireProcessTree: true);
            _process.Dispose();
        }
    }

    private async Task UntilAsync(Func<Task<bool>> holds)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        for (var waited = Stopwatch.StartNew(); !await holds(); await timer.WaitForNextTickAsync())
            Assert.True(!_process.HasExited && waited.Elapsed < Deadline, Said);
    }
}
