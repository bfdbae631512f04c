using System.Diagnostics;
using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Units;

namespace Aurigraph.Live.Runs;

/// <summary>Runs a node in its own process on this machine. The process prints a line when the node is up, and ends when its standard input
/// ends, so that none is left behind.</summary>
internal sealed class ChildNode(
    NodeId node, ProgramCommand command, IReadOnlyList<string> arguments, string dataFolder, string logFile, Action<int>? started)
    : INodeHandle
{
    /// <summary>Line that the process prints when the node is up.</summary>
    public const string UpLine = "up";

    /// <summary>Exit code of a node with invalid settings.</summary>
    private const int RefusedExitCode = 2;

    /// <summary>Exit code of a process that was killed (128 + SIGKILL).</summary>
    private const int KilledExitCode = 137;

    private const string OutOfMemory =
        "the system killed it, as it does when a container runs out of memory; "
        + "give it more `memory`, or set `deployment.onMemoryLimit: reject`.";

    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(30);

    private Process? _process;
    private Process? _killed;
    private Task _output = Task.CompletedTask;
    private int _pauses;

    /// <inheritdoc/>
    public NodeId Node => node;

    /// <inheritdoc/>
    public string DataFolder => dataFolder;

    /// <inheritdoc/>
    public bool IsUp => _process is { HasExited: false };

    /// <inheritdoc/>
    public async Task<bool> StartAsync(CancellationToken cancellation)
    {
        _process?.Dispose();
        var start = new ProcessStartInfo(command.Executable)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false
        };
        foreach ((string name, string value) in NodeEnvironment.Variables)
            start.Environment[name] = value;
        foreach (string argument in command.Arguments.Concat(arguments))
            start.ArgumentList.Add(argument);
        Process process = Process.Start(start) ?? throw new LiveRunException($"{command.Executable} could not be started for {node}.");
        _process = process;
        _pauses = 0;
        started?.Invoke(process.Id);
        var up = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _output = Task.WhenAll(ReadOutputAsync(process.StandardOutput, up), ReadOutputAsync(process.StandardError, null));
        Task first = await Task
            .WhenAny(up.Task, process.WaitForExitAsync(CancellationToken.None), Task.Delay(StartTimeout, cancellation))
            .ConfigureAwait(false);
        if (first == up.Task)
            return true;
        if (_killed == process)
            return false;
        cancellation.ThrowIfCancellationRequested();
        if (!process.HasExited)
        {
            await KillAsync().ConfigureAwait(false);
            throw new LiveRunException($"{node} was not up after {StartTimeout.TotalSeconds:0} s; its output is in {logFile}.");
        }
        await _output.ConfigureAwait(false);
        throw new LiveRunException($"{node} did not start: {(process.ExitCode == KilledExitCode ? OutOfMemory : LastLine())}")
        {
            IsRefusal = process.ExitCode == RefusedExitCode
        };
    }

    /// <inheritdoc/>
    public async Task SendAsync(NodeOrder order)
    {
        if (_process is not { HasExited: false } process)
            return;
        try
        {
            await process.StandardInput.WriteLineAsync(order.ToString()).ConfigureAwait(false);
            await process.StandardInput.FlushAsync().ConfigureAwait(false);
        }
        catch (IOException)
        {
            // The process has just died. It gets the orders that still apply after its next start.
        }
    }

    /// <inheritdoc/>
    public Action Pause()
    {
        if (_process is not { HasExited: false } process)
            return () => { };
        _pauses++;
        ProcessSignal.Freeze(process);
        return () =>
        {
            if (process == _process && --_pauses == 0)
                ProcessSignal.Continue(process);
        };
    }

    /// <inheritdoc/>
    public async Task KillAsync()
    {
        if (_process is not { } process)
            return;
        _killed = process;
        process.Kill(); // SIGKILL: the process cannot write anything more.
        await process.WaitForExitAsync(CancellationToken.None).ConfigureAwait(false);
        await _output.ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async Task StopAsync()
    {
        if (_process is not { HasExited: false } process)
            return;
        ProcessSignal.Continue(process);
        process.StandardInput.Close();
        using var timeout = new CancellationTokenSource(StopTimeout);
        try
        {
            await process.WaitForExitAsync(timeout.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException tooSlow)
        {
            await KillAsync().ConfigureAwait(false);
            throw new LiveRunException(
                $"{node} did not end within {StopTimeout.TotalSeconds:0} s and was killed; its output is in {logFile}.", tooSlow);
        }
        await _output.ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (IsUp)
            await KillAsync().ConfigureAwait(false);
        _process?.Dispose();
    }

    /// <summary>Returns the last line that the node printed, which usually says why it ended. Skips the frames of a stack trace.</summary>
    private string LastLine() => (File.Exists(logFile) ? File.ReadLines(logFile) : [])
        .LastOrDefault(l => l.Length > 0 && !l.StartsWith("   at ", StringComparison.Ordinal)) ?? "it printed nothing.";

    private async Task ReadOutputAsync(StreamReader from, TaskCompletionSource? up)
    {
        while (await from.ReadLineAsync().ConfigureAwait(false) is { } line)
        {
            if (line == UpLine && up is not null)
                up.TrySetResult();
            else
                RecordLine(line);
        }
    }

    private void RecordLine(string line)
    {
        lock (command)
            File.AppendAllLines(logFile, [line]);
    }
}
