using System.Diagnostics;
using System.Net.Sockets;
using Aurigraph.Experiment;
using Aurigraph.Testbed.Processes;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.CommandLine.Tests.Live.Services;

/// <summary>A real server on loopback, with a random password and temporary files, that a test may kill, pause and start again.</summary>
public abstract class TestServer : IDisposable
{
    private Process? _process;

    protected TestServer() => File.WriteAllText(PasswordFile, Password + "\n");

    public string Folder { get; } = Directory.CreateTempSubdirectory("aurigraph-service-").FullName;

    public string Password { get; } = Guid.NewGuid().ToString("N");

    public string PasswordFile => Path.Combine(Folder, "password");

    public NodeAddress Address { get; } = new("127.0.0.1", FreePorts.Find(1)!.Value);

    public string At => $"{Address.Host}:{Address.Port}";

    /// <summary>Starts the server unless it runs, and waits until it serves.</summary>
    public Task StartAsync() => Eventually.HoldsAsync(() =>
    {
        // After a kill, PostgreSQL ends at once while one of its former processes is still dying.
        if (_process is { HasExited: true })
            Kill();
        _process ??= Launch();
        return ServesAsync();
    }, () => $"the server at {At} serves");

    /// <summary>Ends all its processes with SIGKILL.</summary>
    public void Kill()
    {
        _process?.Kill(entireProcessTree: true);
        _process?.WaitForExit();
        _process?.Dispose();
        _process = null;
    }

    public void Pause() => ProcessSignal.Freeze(_process!);

    public void Continue() => ProcessSignal.Continue(_process!);

    public void Dispose()
    {
        if (_process is { HasExited: false })
            Stop(_process);
        Kill();
        Directory.Delete(Folder, recursive: true);
        GC.SuppressFinalize(this);
    }

    protected abstract Process Launch();

    protected virtual void Stop(Process process)
    {
    }

    protected virtual async Task<bool> ServesAsync()
    {
        using var client = new TcpClient();
        Task connecting = client.ConnectAsync(Address.Host, Address.Port);
        await connecting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return connecting.IsCompletedSuccessfully;
    }

    protected Process Run(string? user, string program, params string[] arguments)
    {
        Process process = Process.Start(new ProcessStartInfo(program, arguments)
        {
            UserName = user,
            WorkingDirectory = Folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["LC_ALL"] = "C" },
        })!;
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return process;
    }

    protected void Complete(string? user, string program, params string[] arguments)
    {
        using Process process = Run(user, program, arguments);
        if (!process.WaitForExit(TimeSpan.FromMinutes(3)) || process.ExitCode != 0)
            throw new InvalidOperationException($"{program} failed.");
    }
}
